<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.omerta</groupId>
  <artifactId>omerta</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>omerta</name>
  <description>Machine-managed compute on an encrypted peer-to-peer mesh: a deterministic simulator and a live node from one protocol engine.</description>

  <url>${omerta.home}</url>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
      <distribution>repo</distribution>
    </license>
  </licenses>

  <organization>
    <name>The Omerta project</name>
    <url>${omerta.home}</url>
  </organization>

  <developers>
    <developer>
      <name>The Omerta project</name>
      <url>${omerta.home}</url>
    </developer>
  </developers>

  <scm child.scm.connection.inherit.append.path="false" child.scm.url.inherit.append.path="false">
    <connection>scm:git:${omerta.home}</connection>
    <url>${omerta.home}</url>
  </scm>

  <modules>
    <module>sim-core/bom</module>
    <module>protocol/core</module>
    <module>protocol/language</module>
    <module>protocol/ledger</module>
    <module>protocol</module>
    <module>sim-core</module>
    <module>sim-network/core</module>
    <module>sim-network/models</module>
    <module>sim-network</module>
    <module>sim-agents</module>
    <module>sim-economics</module>
    <module>reports</module>
    <module>node/http</module>
    <module>scenarios</module>
    <module>node/mesh</module>
    <module>node/importer</module>
    <module>node/daemon</module>
    <module>node</module>
  </modules>

  <properties>
    <!-- Omerta's version. node/package/set-version.sh changes it. -->
    <revision>0.6.0</revision>
    <!-- Most tests are over before the second compiler is of any use. Modules that simulate for minutes have it, late and brief. -->
    <tests.compilers>-XX:TieredStopAtLevel=1</tests.compilers>
    <tests.both-compilers>-XX:FreqInlineSize=60 -XX:MaxInlineLevel=6 -XX:InlineSmallCode=600 -XX:Tier4InvocationThreshold=15000 -XX:Tier4MinInvocationThreshold=1800 -XX:Tier4CompileThreshold=45000 -XX:Tier4BackEdgeThreshold=120000</tests.both-compilers>
    <!-- Options that depend on the operating system; .ci/run sets them. -->
    <tests.memory/>
    <!-- Integration tests at once. Modules whose tests mostly wait for timers and VMs run more. -->
    <tests.forks>2</tests.forks>
    <errorprone.options>-XepDisableWarningsInGeneratedCode</errorprone.options>
    <errorprone.plugin>-Xplugin:ErrorProne ${errorprone.options}</errorprone.plugin>
    <errorprone.strict>-Xep:IntLongMath:ERROR -Xep:NarrowCalculation:ERROR -Xep:ReferenceEquality:ERROR</errorprone.strict>
    <errorprone.nullaway>-Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=io.omerta -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Spec,picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.Mixin,picocli.CommandLine.ParentCommand</errorprone.nullaway>
    <!-- Classes that are older than the strict checks and fail them, as A|B in their module's POM. Add none. -->
    <errorprone.exempt/>
    <errorprone.exempt.tests/>
    <tests.integration>${maven.multiModuleProjectDirectory}/.ci/integration-tests.txt</tests.integration>
    <!-- Where the sources are. Whoever publishes packages gives the address: -Domerta.home=https://... -->
    <omerta.home>https://localhost/omerta.git</omerta.home>

    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <dsol.version>4.3.2</dsol.version>
    <commons-math.version>3.6.1</commons-math.version>
    <commons-rng.version>1.7</commons-rng.version>
    <commons-statistics-distribution.version>1.3</commons-statistics-distribution.version>
    <commons-statistics-inference.version>1.2</commons-statistics-inference.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jackson.version>2.23.1</jackson.version>
    <json-schema-validator.version>2.0.8</json-schema-validator.version>
    <mcp.version>2.2.1</mcp.version>
    <reactor.version>3.9.1</reactor.version>
    <jfreechart.version>1.5.6</jfreechart.version>
    <batik.version>1.20</batik.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <netty.version>4.2.22.Final</netty.version>
    <logback.version>1.6.10</logback.version>
    <picocli.version>4.7.7</picocli.version>
    <anthropic.version>3.27.0</anthropic.version>
    <jspecify.version>1.0.1</jspecify.version>
    <prometheus.version>1.10.0</prometheus.version>
    <junit.version>5.14.5</junit.version>
    <archunit.version>1.5.1</archunit.version>
    <jmh.version>1.37</jmh.version>
    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <spotless.version>3.12.0</spotless.version>
    <palantir.version>2.103.0</palantir.version>
  </properties>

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
      <dependency><groupId>nl.tudelft.simulation</groupId><artifactId>dsol-core</artifactId><version>${dsol.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-math3</artifactId><version>${commons-math.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-rng-simple</artifactId><version>${commons-rng.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-statistics-distribution</artifactId><version>${commons-statistics-distribution.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-statistics-inference</artifactId><version>${commons-statistics-inference.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json-schema-validator.version}</version></dependency>
      <!-- EPL 2.0 or LGPL 2.1. Shortest paths in topologies. -->
      <dependency><groupId>org.jgrapht</groupId><artifactId>jgrapht-core</artifactId><version>1.5.3</version></dependency>
      <dependency><groupId>org.apiguardian</groupId><artifactId>apiguardian-api</artifactId><version>1.1.2</version></dependency>
      <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId><version>4.4.1</version></dependency>
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>2.22.0</version></dependency>
      <!-- MIT. The Model Context Protocol; it asks for a candidate of Reactor, so the release is named. -->
      <dependency><groupId>io.modelcontextprotocol.sdk</groupId><artifactId>mcp-core</artifactId><version>${mcp.version}</version></dependency>
      <dependency><groupId>io.modelcontextprotocol.sdk</groupId><artifactId>mcp-json-jackson2</artifactId><version>${mcp.version}</version></dependency>
      <dependency><groupId>io.projectreactor</groupId><artifactId>reactor-core</artifactId><version>${reactor.version}</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><version>1.6.30</version></dependency>
      <dependency><groupId>org.jfree</groupId><artifactId>jfreechart</artifactId><version>${jfreechart.version}</version></dependency>
      <dependency><groupId>org.apache.xmlgraphics</groupId><artifactId>batik-svggen</artifactId><version>${batik.version}</version></dependency>
      <dependency><groupId>org.apache.xmlgraphics</groupId><artifactId>batik-dom</artifactId><version>${batik.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-bom</artifactId><version>2.0.20</version><type>pom</type><scope>import</scope></dependency>
      <!-- LSP4J asks for a range of versions. -->
      <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>2.15.0</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-transport</artifactId><version>${netty.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${prometheus.version}</version></dependency>
      <!-- BSD 3-clause. Runs commands on rented machines. -->
      <dependency><groupId>com.github.mwiede</groupId><artifactId>jsch</artifactId><version>2.28.10</version></dependency>
      <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>${junit.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>com.google.javascript</groupId><artifactId>closure-compiler</artifactId><version>v20261118</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>com.anthropic</groupId><artifactId>anthropic-java</artifactId><version>${anthropic.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.apiguardian</groupId>
      <artifactId>apiguardian-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <archive><manifestEntries><Automatic-Module-Name>${module.name}</Automatic-Module-Name></manifestEntries></archive>
          </configuration>
        </plugin>
        <plugin><artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-serial,-classfile,-options,-try</arg>
              <!-- Else Java generates classes at the first use of each "+" of texts, in every command anew. -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
          <executions>
            <execution>
              <id>default-testCompile</id>
              <configuration>
                <annotationProcessorPaths>
                  <path><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></path>
                </annotationProcessorPaths>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <!-- Two classes at once. So none may have a fixed port, or a fixed name for a namespace or machine. -->
            <forkCount>2</forkCount>
            <trimStackTrace>false</trimStackTrace>
            <!-- They leave no core free for a collector. -->
            <argLine>-Xss4m ${tests.compilers} -XX:ReservedCodeCacheSize=240m ${tests.memory} -XX:+UseSerialGC -Djava.awt.headless=true --enable-native-access=ALL-UNNAMED</argLine>
            <consoleOutputReporter><disable>false</disable></consoleOutputReporter>
            <excludes><exclude>**/*$*</exclude></excludes>
            <excludesFile>${tests.integration}</excludesFile>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <forkCount>${tests.forks}</forkCount>
            <trimStackTrace>false</trimStackTrace>
            <argLine>-Xss4m ${tests.compilers} -XX:ReservedCodeCacheSize=240m ${tests.memory} -XX:+UseSerialGC -Djava.awt.headless=true --enable-native-access=ALL-UNNAMED</argLine>
            <includesFile>${tests.integration}</includesFile>
            <!-- Not the jar, whose manifest would put every library on the class path twice. -->
            <classesDirectory>${project.build.outputDirectory}</classesDirectory>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Installed POMs need the version as a number. "verify" is the last phase before "install". -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.10.2</version>
        <configuration>
          <flattenMode>resolveCiFriendliesOnly</flattenMode>
          <updatePomFile>true</updatePomFile>
          <outputDirectory>${project.build.directory}</outputDirectory>
        </configuration>
        <executions>
          <execution><phase>verify</phase><goals><goal>flatten</goal></goals></execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
        <version>3.5.0</version>
        <executions>
          <execution>
            <id>sources</id>
            <phase>package</phase>
            <goals><goal>jar-no-fork</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- -Dtest=NAME runs that class alone, whichever tier it is in. -->
      <id>named-tests</id>
      <activation><property><name>test</name></property></activation>
      <properties><skipITs>true</skipITs></properties>
    </profile>
    <profile>
      <!-- "verify -DskipQuickTier" runs only the integration tier; -DskipTests would skip both. -->
      <id>skip-quick-tier</id>
      <activation><property><name>skipQuickTier</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration><skipTests>true</skipTests></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Jars of documentation beside those of classes and sources: ./mvnw -Pjavadoc -DskipTests install -->
      <id>javadoc</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <doclint>none</doclint>
              <quiet>true</quiet>
              <notimestamp>true</notimestamp>
              <detectJavaApiLink>false</detectJavaApiLink>
            </configuration>
            <executions>
              <execution>
                <id>javadoc</id>
                <phase>package</phase>
                <goals><goal>jar</goal></goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>format</id>
      <activation>
        <property><name>!quick</name></property>
        <file><exists>${maven.multiModuleProjectDirectory}/.git</exists></file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <version>${spotless.version}</version>
            <configuration>
              <!-- Files that have not changed since keep the layout of an earlier formatter. -->
              <ratchetFrom>bef48a472d6dcf7663f732cb99a456fe41bc418e</ratchetFrom>
              <java>
                <palantirJavaFormat><version>${palantir.version}</version></palantirJavaFormat>
                <removeUnusedImports/>
                <trimTrailingWhitespace/>
                <endWithNewline/>
              </java>
            </configuration>
            <executions>
              <execution>
                <id>format-check</id>
                <phase>validate</phase>
                <goals><goal>check</goal></goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Static checks: Error Prone and NullAway. -Dquick leaves them and the format out, for the launcher's own build. -->
      <id>checks</id>
      <activation>
        <property><name>!quick</name></property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>${errorprone.plugin} ${errorprone.strict} ${errorprone.nullaway} -XepExcludedPaths:.*/(${errorprone.exempt})\.java</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <execution>
                <!-- Error Prone exempts a file only from all checks, so those files get the other checks here. The goal "compile"
                     would make this folder the module's classes. -->
                <id>exempt-classes</id>
                <phase>process-test-sources</phase>
                <goals><goal>testCompile</goal></goals>
                <configuration>
                  <compileSourceRoots><root>${project.build.sourceDirectory}</root></compileSourceRoots>
                  <testIncludes><include>%regex[.*/(${errorprone.exempt})\.java]</include></testIncludes>
                  <outputDirectory>${project.build.directory}/exempt-classes</outputDirectory>
                  <compilerArgs combine.children="append">
                    <arg>${errorprone.plugin} ${errorprone.nullaway}</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>${errorprone.plugin} -XepDisableAllWarnings ${errorprone.strict} -Xep:NullAway:OFF -XepExcludedPaths:.*/(${errorprone.exempt.tests}|.*_jmh.*)\.java</arg>
                  </compilerArgs>
                  <annotationProcessorPaths combine.children="append">
                    <path><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></path>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
