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

  <artifactId>omerta-mesh</artifactId>
  <name>Omerta mesh</name>
  <description>An encrypted peer-to-peer mesh over UDP with NAT traversal, as a library.</description>

  <properties>
    <module.name>io.omerta.mesh</module.name>
    <tests.compilers>${tests.both-compilers}</tests.compilers>
    <errorprone.exempt.tests>IdleMeshTest</errorprone.exempt.tests>
  </properties>

  <dependencies>
    <dependency><groupId>io.omerta</groupId><artifactId>protocol-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>protocol-core</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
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
