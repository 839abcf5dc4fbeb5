<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.omerta</groupId>
    <artifactId>omerta</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>sim-core</artifactId>
  <name>Omerta simulation kernel</name>
  <description>Deterministic discrete-event kernel, random streams, statistics, run record. Knows nothing of Omerta.</description>

  <properties>
    <module.name>io.omerta.sim.core</module.name>
    <errorprone.exempt.tests>BootstrapIntervalTest|LevelPanelTest</errorprone.exempt.tests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>nl.tudelft.simulation</groupId>
      <artifactId>dsol-core</artifactId>
      <!-- For animation, tables and command lines, which a kernel does not need. -->
      <exclusions>
        <exclusion><groupId>nl.tudelft.simulation</groupId><artifactId>dsol-animation</artifactId></exclusion>
        <exclusion><groupId>org.djutils</groupId><artifactId>djutils-cli</artifactId></exclusion>
        <exclusion><groupId>org.djutils</groupId><artifactId>djutils-data</artifactId></exclusion>
        <exclusion><groupId>org.djutils</groupId><artifactId>djutils-draw</artifactId></exclusion>
        <exclusion><groupId>com.google.guava</groupId><artifactId>guava</artifactId></exclusion>
        <exclusion><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-math3</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-rng-simple</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-statistics-distribution</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-statistics-inference</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><scope>test</scope></dependency>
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
