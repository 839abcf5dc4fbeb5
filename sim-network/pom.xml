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
  <artifactId>sim-network</artifactId>
  <name>Omerta on the simulated network</name>
  <description>Omerta's sessions and payments, and protocols in .omt, as workloads.</description>

  <properties>
    <module.name>io.omerta.sim.network</module.name>
    <errorprone.exempt>Hosting</errorprone.exempt>
  </properties>

  <dependencies>
    <dependency><groupId>io.omerta</groupId><artifactId>sim-network-models</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>protocol</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>sim-core</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>protocol</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>protocol-core</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>protocol-language</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>sim-core</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>sim-network-core</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>sim-network-models</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
