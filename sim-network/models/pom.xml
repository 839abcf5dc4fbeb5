<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.omerta</groupId>
    <artifactId>omerta</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>sim-network-models</artifactId>
  <name>Omerta workloads</name>
  <description>The workload extension point, and models of other peer-to-peer protocols.</description>

  <properties>
    <module.name>io.omerta.sim.network.models</module.name>
    <errorprone.exempt.tests>RumoursTest</errorprone.exempt.tests>
  </properties>

  <dependencies>
    <dependency><groupId>io.omerta</groupId><artifactId>sim-network-core</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>protocol</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>sim-core</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>sim-network-core</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>test-fixtures</id>
            <goals><goal>test-jar</goal></goals>
            <!-- Other modules ask for it even in the launcher's build, which compiles no tests. -->
            <configuration><skip>false</skip></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
