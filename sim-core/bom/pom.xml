<?xml version="1.0" encoding="UTF-8"?>
<!-- Versions of the modules that go together, for projects that build on them: import it in dependencyManagement. It has no
     parent, so that it settles nothing else. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.omerta</groupId>
  <artifactId>omerta-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Omerta versions</name>
  <description>Versions of the modules of Omerta that go together.</description>
  <url>${omerta.home}</url>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
      <distribution>repo</distribution>
    </license>
  </licenses>

  <developers>
    <developer><name>The Omerta project</name></developer>
  </developers>

  <scm>
    <connection>scm:git:${omerta.home}</connection>
    <url>${omerta.home}</url>
  </scm>

  <properties>
    <omerta.home>https://localhost/omerta.git</omerta.home>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.omerta</groupId><artifactId>protocol-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>protocol-language</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>protocol-v1</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>protocol-v2</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>protocol</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>sim-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>sim-network-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>sim-network-models</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>sim-network</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>sim-agents</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>sim-economics</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>reports</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>scenarios</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>node-daemon</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>omerta-mesh</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>node</artifactId><version>${project.version}</version></dependency>
    </dependencies>
  </dependencyManagement>
</project>
