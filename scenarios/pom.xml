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
  <artifactId>scenarios</artifactId>
  <name>Omerta scenarios</name>
  <description>Scenario files: schema, strict loader, runner; and the shipped scenarios and presets.</description>

  <properties>
    <module.name>io.omerta.scenarios</module.name>
    <tests.compilers>${tests.both-compilers}</tests.compilers>
    <errorprone.exempt>Minimiser</errorprone.exempt>
    <errorprone.exempt.tests>DataTablesTest</errorprone.exempt.tests>
  </properties>

  <dependencies>
    <dependency><groupId>io.omerta</groupId><artifactId>omerta-http</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>protocol</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>sim-core</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>sim-network</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>sim-agents</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>sim-economics</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>reports</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <!-- Certifies that the stand-in for a model's server speaks the real format. -->
    <dependency><groupId>com.anthropic</groupId><artifactId>anthropic-java</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <!-- For the benchmark of ledger mutants. -->
    <dependency><groupId>org.pitest</groupId><artifactId>pitest</artifactId><version>1.30.2</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><version>1.14.5</version><scope>test</scope></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>sim-core</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
        <includes><include>**/dependencies.properties</include></includes>
      </resource>
      <resource>
        <directory>src/main/resources</directory>
        <excludes><exclude>**/dependencies.properties</exclude></excludes>
      </resource>
    </resources>
  </build>
</project>
