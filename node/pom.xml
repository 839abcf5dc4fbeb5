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
  <artifactId>node</artifactId>
  <name>Omerta</name>
  <description>The omerta program: command line over everything below it.</description>

  <properties>
    <module.name>io.omerta.node</module.name>
    <tests.forks>3</tests.forks>
    <!-- The long tests of VMs start first and short ones come last, so no fork works alone for minutes. -->
    <failsafe.runOrder>reversealphabetical</failsafe.runOrder>
    <!-- Set by mvnw, which asks git. -->
    <omerta.commit>unknown</omerta.commit>
    <errorprone.exempt.tests>IdentityHash</errorprone.exempt.tests>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- ELK asks for any version of Guava from 15 on, which would change from day to day. -->
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>33.8.0-jre</version></dependency>
      <!-- the mock server of Kubernetes brings parts of an older Netty -->
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>io.omerta</groupId><artifactId>node-daemon</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>scenarios</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.modelcontextprotocol.sdk</groupId><artifactId>mcp-core</artifactId></dependency>
    <dependency><groupId>io.modelcontextprotocol.sdk</groupId><artifactId>mcp-json-jackson2</artifactId></dependency>
    <dependency><groupId>io.projectreactor</groupId><artifactId>reactor-core</artifactId></dependency>
    <dependency><groupId>org.eclipse.lsp4j</groupId><artifactId>org.eclipse.lsp4j</artifactId><version>1.0.0</version></dependency>
    <!-- EPL 2.0. ELK needs it, but does not say so. -->
    <dependency><groupId>org.eclipse.xtext</groupId><artifactId>org.eclipse.xtext.xbase.lib</artifactId><version>2.45.0</version><scope>runtime</scope></dependency>
    <!-- EPL 2.0. Places the states of diagrams; its serializer and the annotations of Guava are not needed. -->
    <dependency>
      <groupId>org.eclipse.elk</groupId>
      <artifactId>org.eclipse.elk.alg.layered</artifactId>
      <version>0.12.1</version>
      <exclusions>
        <exclusion><groupId>org.eclipse.emf</groupId><artifactId>org.eclipse.emf.ecore.xmi</artifactId></exclusion>
        <exclusion><groupId>com.google.guava</groupId><artifactId>listenablefuture</artifactId></exclusion>
        <exclusion><groupId>com.google.j2objc</groupId><artifactId>j2objc-annotations</artifactId></exclusion>
        <exclusion><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client</artifactId><version>8.0.0</version><scope>test</scope></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-server-mock</artifactId><version>8.0.0</version><scope>test</scope></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>node-daemon</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>omerta-mesh</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>omerta</finalName>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>io.omerta.cli.Omerta</mainClass>
            </manifest>
            <manifestEntries>
              <Class-Path>${jars.all}</Class-Path>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- Plug-in projects name these jars by path, so their names have no version. -->
          <execution>
            <id>modules</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal><goal>build-classpath</goal></goals>
            <configuration>
              <includeGroupIds>io.omerta</includeGroupIds>
              <stripVersion>true</stripVersion>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <outputProperty>jars.modules</outputProperty>
              <prefix>lib</prefix>
            </configuration>
          </execution>
          <execution>
            <id>libraries</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal><goal>build-classpath</goal></goals>
            <configuration>
              <excludeGroupIds>io.omerta</excludeGroupIds>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <outputProperty>jars.libraries</outputProperty>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>jar-names</id>
            <phase>prepare-package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <pathconvert property="jars.all" pathsep=" " dirsep="/">
                  <path><pathelement path="${jars.modules}"/><pathelement path="${jars.libraries}"/></path>
                  <chainedmapper><flattenmapper/><globmapper from="*" to="lib/*"/></chainedmapper>
                </pathconvert>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- What is installed: an archive and a Debian package of the same files. -->
    <profile>
      <id>packages</id>
      <properties>
        <staged>${project.build.directory}/omerta-${project.version}</staged>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>license-maven-plugin</artifactId>
            <version>2.11.1</version>
            <executions>
              <execution><id>notices</id><phase>prepare-package</phase><goals><goal>add-third-party</goal></goals></execution>
            </executions>
            <configuration>
              <includedScopes>compile,runtime</includedScopes>
              <excludedGroups>io\.omerta</excludedGroups>
              <outputDirectory>${project.build.directory}/notices</outputDirectory>
              <fileTemplate>${project.basedir}/package/third-party.ftl</fileTemplate>
              <licenseMergesUrl>${project.baseUri}package/license-names.txt</licenseMergesUrl>
              <failOnMissing>true</failOnMissing>
              <force>true</force>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>2.9.3</version>
            <executions>
              <execution><id>sbom</id><phase>prepare-package</phase><goals><goal>makeBom</goal></goals></execution>
            </executions>
            <configuration>
              <projectType>application</projectType>
              <includeProvidedScope>false</includeProvidedScope>
              <outputFormat>json</outputFormat>
              <outputName>sbom.cdx</outputName>
              <skipAttach>true</skipAttach>
            </configuration>
          </plugin>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <!-- This jar has the texts of the SPDX licence list, so the build needs no project's website. -->
                <id>licence-texts</id>
                <phase>prepare-package</phase>
                <goals><goal>copy</goal></goals>
                <configuration>
                  <artifactItems>
                    <artifactItem>
                      <groupId>org.cyclonedx</groupId><artifactId>cyclonedx-core-java</artifactId><version>13.5.0</version>
                      <destFileName>spdx.zip</destFileName>
                    </artifactItem>
                  </artifactItems>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <systemPropertyVariables><omerta.staged>${staged}</omerta.staged></systemPropertyVariables>
            </configuration>
          </plugin>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>stage</id>
                <phase>package</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <target>
                    <property name="root" location="${project.basedir}/.."/>
                    <delete dir="${staged}"/>
                    <delete><fileset dir="${project.build.directory}" includes="omerta-*.deb,omerta-*.tar.gz"/></delete>
                    <copy todir="${staged}">
                      <fileset dir="${project.build.directory}" includes="omerta.jar ${jars.all} sbom.cdx.json"/>
                      <fileset dir="${project.build.directory}/notices"/>
                      <!-- The manual links to the built-in protocols, presets and data. -->
                      <fileset dir="${root}" includes="protocol/src/main/resources/**,scenarios/src/main/resources/**" excludes="**/*.properties"/>
                      <fileset dir="${root}" includes="LICENSE,README.md,CHANGELOG.md,SECURITY.md,CONTRIBUTING.md,.ci/README.md,omerta,scenarios/**,docs/**,*/docs/**,node/deploy/**,node/examples/**,node/python/**,node/launcher/**,node/package/pin-image.sh"
                               excludes="scenarios/src/**,**/target/**,**/__pycache__/**,**/.*_cache/**,node/examples/*/out/**,node/examples/etcd-raft/etcd-raft,scenarios/pom.xml"/>
                    </copy>
                    <!-- RocksDB has native code for 15 platforms. Those of Linux and macOS on amd64 and arm64 are a third of it. -->
                    <pathconvert property="rocksdb"><fileset dir="${staged}/lib" includes="rocksdbjni-*.jar"/></pathconvert>
                    <zip destfile="${rocksdb}.part">
                      <zipfileset src="${rocksdb}" includes="META-INF/**,org/**,*-linux64*,*-linux-aarch64*,*-osx-*"/>
                    </zip>
                    <move file="${rocksdb}.part" tofile="${rocksdb}"/>
                    <loadfile property="licences" srcfile="${project.basedir}/package/license-names.txt">
                      <filterchain>
                        <tokenfilter delimoutput=","><replaceregex pattern="^([^|]*).*" replace="licenses/\1.txt"/></tokenfilter>
                      </filterchain>
                    </loadfile>
                    <unzip src="${project.build.directory}/dependency/spdx.zip" dest="${staged}"><patternset includes="${licences}"/></unzip>
                    <copy todir="${staged}/presets">
                      <fileset dir="${root}/scenarios/src/main/resources/io/omerta/scenarios/presets"/>
                    </copy>
                    <copy todir="${staged}/sources" flatten="true">
                      <fileset dir="${root}" includes="node/target/omerta-sources.jar,*/target/*-${project.version}-sources.jar,*/*/target/*-${project.version}-sources.jar"/>
                    </copy>
                    <!-- Of the offered API alone: docs/java.md. -->
                    <javadoc destdir="${staged}/javadoc" classpathref="maven.compile.classpath" encoding="UTF-8" failonerror="true"
                             useexternalfile="true" doctitle="Omerta Java API" windowtitle="Omerta Java API">
                      <arg line="-quiet -notimestamp -Xdoclint:none -J-XX:TieredStopAtLevel=1"/>
                      <fileset dir="${root}" includes="*/src/main/java/**/*.java,*/*/src/main/java/**/*.java">
                        <or><filename name="sim-core/**"/><contains text="@API("/></or>
                      </fileset>
                    </javadoc>
                    <!-- Status 3 means that its tools are missing. The Markdown is packaged in any case. -->
                    <exec executable="sh" resultproperty="site.status"><arg file="${project.basedir}/site/build.sh"/></exec>
                    <fail message="The site cannot be built; the reason is above.">
                      <condition><not><matches string="${site.status}" pattern="^[03]$"/></not></condition>
                    </fail>
                    <condition property="site.files" value="site/**" else="none"><equals arg1="${site.status}" arg2="0"/></condition>
                    <copy todir="${staged}"><fileset dir="${root}/target" includes="${site.files}" erroronmissingdir="false"/></copy>
                    <chmod file="${staged}/omerta" perm="755"/>
                    <mkdir dir="${staged}/share"/>
                    <copy file="${project.basedir}/package/zsh-completion" tofile="${staged}/share/_omerta"/>
                    <concat destfile="${project.build.directory}/copyright">
                      <filelist dir="${staged}" files="THIRD-PARTY.txt,LICENSE"/>
                    </concat>
                    <java jar="${staged}/omerta.jar" fork="true" failonerror="true" output="${staged}/share/omerta.bash">
                      <jvmarg value="-XX:TieredStopAtLevel=1"/><arg value="completion"/>
                    </java>
                    <java jar="${staged}/omerta.jar" fork="true" failonerror="true" output="${staged}/share/omerta.1">
                      <jvmarg value="-XX:TieredStopAtLevel=1"/><arg value="manual"/>
                    </java>
                    <tar destfile="${staged}.tar.gz" compression="gzip" longfile="posix">
                      <tarfileset dir="${staged}" prefix="omerta-${project.version}" excludes="omerta" filemode="644"/>
                      <tarfileset dir="${staged}" prefix="omerta-${project.version}" includes="omerta" filemode="755"/>
                    </tar>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.vafer</groupId>
            <artifactId>jdeb</artifactId>
            <version>1.15</version>
            <executions>
              <execution>
                <id>debian</id>
                <phase>package</phase>
                <goals><goal>jdeb</goal></goals>
                <configuration>
                  <deb>${staged}.deb</deb>
                  <controlDir>${project.basedir}/package/debian</controlDir>
                  <attach>false</attach>
                  <verbose>false</verbose>
                  <dataSet>
                    <data>
                      <src>${staged}</src><type>directory</type><excludes>omerta,share/**</excludes>
                      <mapper><type>perm</type><prefix>/usr/share/omerta</prefix><filemode>644</filemode></mapper>
                    </data>
                    <data>
                      <src>${staged}/omerta</src><type>file</type>
                      <mapper><type>perm</type><prefix>/usr/share/omerta</prefix><filemode>755</filemode></mapper>
                    </data>
                    <data><type>link</type><linkName>/usr/bin/omerta</linkName><linkTarget>/usr/share/omerta/omerta</linkTarget><symlink>true</symlink></data>
                    <data>
                      <src>${project.basedir}/deploy/omerta.service</src><type>file</type>
                      <mapper><type>perm</type><prefix>/lib/systemd/system</prefix><filemode>644</filemode></mapper>
                    </data>
                    <data>
                      <src>${project.basedir}/deploy/omerta-provider.service</src><type>file</type>
                      <mapper><type>perm</type><prefix>/lib/systemd/system</prefix><filemode>644</filemode></mapper>
                    </data>
                    <data><src>${project.basedir}/deploy/omerta.desktop</src><type>file</type><dst>/usr/share/applications/omerta.desktop</dst></data>
                    <data><src>${project.basedir}/deploy/omerta.svg</src><type>file</type><dst>/usr/share/icons/hicolor/scalable/apps/omerta.svg</dst></data>
                    <data><src>${staged}/share/omerta.bash</src><type>file</type><dst>/usr/share/bash-completion/completions/omerta</dst></data>
                    <data><src>${staged}/share/_omerta</src><type>file</type><dst>/usr/share/zsh/vendor-completions/_omerta</dst></data>
                    <data><src>${staged}/share/omerta.1</src><type>file</type><dst>/usr/share/man/man1/omerta.1</dst></data>
                    <data><src>${project.build.directory}/copyright</src><type>file</type><dst>/usr/share/doc/omerta/copyright</dst></data>
                    <data><type>link</type><linkName>/usr/share/doc/omerta/html</linkName><linkTarget>/usr/share/omerta/site</linkTarget><symlink>true</symlink></data>
                    <data><type>link</type><linkName>/usr/share/doc/omerta/docs</linkName><linkTarget>/usr/share/omerta/docs</linkTarget><symlink>true</symlink></data>
                  </dataSet>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- With "packages": the same files as an OCI image in target/omerta-image.tar. Needs no Docker. -->
    <profile>
      <id>image</id>
      <properties>
        <!-- A JDK with fonts: plug-ins are compiled, and charts are drawn. The digest is of the index of all architectures. -->
        <omerta.image.base>eclipse-temurin:25.0.3_9-jdk-noble</omerta.image.base>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>com.google.cloud.tools</groupId>
            <artifactId>jib-maven-plugin</artifactId>
            <version>3.5.4</version>
            <dependencies>
              <dependency><groupId>com.google.cloud.tools</groupId><artifactId>jib-layer-filter-extension-maven</artifactId><version>0.3.0</version></dependency>
            </dependencies>
            <executions>
              <execution><id>image</id><phase>package</phase><goals><goal>buildTar</goal></goals></execution>
            </executions>
            <configuration>
              <from><image>${omerta.image.base}</image></from>
              <to><image>omerta:${project.version}</image></to>
              <outputPaths><tar>${project.build.directory}/omerta-image.tar</tar></outputPaths>
              <container>
                <format>OCI</format>
                <mainClass>io.omerta.cli.Omerta</mainClass>
                <entrypoint>/opt/omerta/omerta</entrypoint>
                <labels>
                  <org.opencontainers.image.version>${project.version}</org.opencontainers.image.version>
                  <org.opencontainers.image.revision>${omerta.commit}</org.opencontainers.image.revision>
                </labels>
                <user>65532:65532</user>
                <workingDirectory>/tmp</workingDirectory>
                <environment>
                  <PATH>/opt/omerta:/usr/local/bin:/usr/bin:/bin</PATH>
                  <OMERTA_NO_BUILD>1</OMERTA_NO_BUILD>
                  <XDG_CACHE_HOME>/tmp</XDG_CACHE_HOME>
                </environment>
              </container>
              <extraDirectories>
                <paths><path><from>${staged}</from><into>/opt/omerta</into><excludes>javadoc/**,sources/**</excludes></path></paths>
                <permissions><permission><file>/opt/omerta/omerta</file><mode>755</mode></permission></permissions>
              </extraDirectories>
              <pluginExtensions>
                <!-- Drops Jib's own copy of the classes and libraries. -->
                <pluginExtension>
                  <implementation>com.google.cloud.tools.jib.maven.extension.layerfilter.JibLayerFilterExtension</implementation>
                  <configuration implementation="com.google.cloud.tools.jib.maven.extension.layerfilter.Configuration">
                    <filters><filter><glob>/app/**</glob></filter></filters>
                  </configuration>
                </pluginExtension>
              </pluginExtensions>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
