<?xml version="1.0" encoding="UTF-8"?>
<!-- Versions of the modules that go together, for projects that build on them: import it in dependencyManagement. It is installed
     without its parent, so that it settles nothing else. -->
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
  <artifactId>omerta-bom</artifactId>
  <packaging>pom</packaging>
  <name>Omerta versions</name>
  <description>Versions of the modules of Omerta that go together.</description>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.omerta</groupId><artifactId>protocol-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>protocol-language</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>protocol-ledger</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>protocol</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>sim-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>sim-network-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>sim-network-models</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>sim-network</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>sim-agents</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>sim-economics</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>reports</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>scenarios</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>node-importer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>node-daemon</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>omerta-http</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>omerta-mesh</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.omerta</groupId><artifactId>node</artifactId><version>${project.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <flattenMode>ossrh</flattenMode>
          <pomElements>
            <dependencyManagement>keep</dependencyManagement>
            <dependencies>remove</dependencies>
            <profiles>remove</profiles>
          </pomElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
