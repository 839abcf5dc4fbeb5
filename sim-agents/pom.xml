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
  <artifactId>sim-agents</artifactId>
  <name>Omerta agents</name>
  <description>Owners of simulated nodes who decide for themselves: policies, search, adversaries, language models.</description>

  <properties>
    <module.name>io.omerta.sim.agents</module.name>
  </properties>

  <dependencies>
    <dependency><groupId>io.omerta</groupId><artifactId>omerta-http</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>protocol</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>sim-core</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>sim-network</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
  </dependencies>
</project>
