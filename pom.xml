<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>org.tallystick</groupId>
  <artifactId>tallystick-parent</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>Tallystick</name>
  <description>An embeddable peer-to-peer ledger for groups that share one record and trust no single keeper.</description>
  <inceptionYear>2026</inceptionYear>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
      <distribution>repo</distribution>
    </license>
  </licenses>

  <modules>
    <module>ledger-core</module>
    <module>ledger-core/bom</module>
    <module>ledger-core/testkit</module>
    <module>storage</module>
    <module>p2p</module>
    <module>consensus</module>
    <module>storage/projection</module>
    <module>p2p/gateway</module>
    <module>benchmarks</module>
    <module>examples</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- Add JVM flags for the tests on the command line with -Dtest.jvm.args="..." -->
    <test.jvm.args />
    <!-- Test classes that run at the same time; in some modules most of their time is waiting. -->
    <test.processes>1</test.processes>
    <!-- Most test JVMs end before the optimising compiler has paid for itself. Modules that compute much keep it. -->
    <test.tuning>-XX:TieredStopAtLevel=1</test.tuning>

    <!-- The warnings that refuse the build; see the profile "gates". -->
    <lint>-Xlint:all,-processing,-serial,-try</lint>
    <!-- The compiler stops at the first; to see all of them, use -Dwerror=-g. -->
    <werror>-Werror</werror>
    <!-- Error Prone refuses on warnings too, except for a few that are a matter of taste. -->
    <errorprone.flags>-XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/.* -Xep:CollectionUndefinedEquality:OFF -Xep:EnumOrdinal:OFF -Xep:FutureReturnValueIgnored:OFF -Xep:MissingSummary:OFF -Xep:StringSplitter:OFF -Xep:UnnecessaryLambda:OFF</errorprone.flags>
    <!-- What matters in a library but is only noise in its tests. -->
    <errorprone.test.flags>-Xep:AddressSelection:OFF -Xep:ArrayRecordComponent:OFF -Xep:IntLongMath:OFF -Xep:NarrowCalculation:OFF -Xep:OperatorPrecedence:OFF -Xep:ReferenceEquality:OFF</errorprone.test.flags>

    <!-- libraries -->
    <accp.version>2.5.0</accp.version>
    <accp.classifier>linux-x86_64</accp.classifier>
    <bouncycastle.version>1.86</bouncycastle.version>
    <h2.version>2.5.252</h2.version>
    <postgresql.version>42.7.15</postgresql.version>
    <jackson.version>3.2.4</jackson.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jmh.version>1.37</jmh.version>
    <netty.version>4.2.18.Final</netty.version>
    <picocli.version>4.7.7</picocli.version>
    <!-- The libraries are compiled with the oldest, and then run with all later ones of 3 and 4; programs take the newest. -->
    <protobuf.version>${oldest.protobuf.version}</protobuf.version>
    <newest.protobuf.version>4.36.2</newest.protobuf.version>
    <rocksdb.version>11.8.1</rocksdb.version>
    <asm.version>9.9.1</asm.version>
    <slf4j.version>2.0.20</slf4j.version>

    <!-- The oldest versions that an application may bring instead; HostEnvironment names them, HostEnvironmentTest uses them. -->
    <oldest.netty.version>4.1.138.Final</oldest.netty.version>
    <oldest.protobuf.version>3.25.5</oldest.protobuf.version>

    <!-- test libraries -->
    <archunit.version>1.5.0</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.3.0</awaitility.version>
    <junit.version>5.14.4</junit.version>

    <!-- build gates -->
    <checkstyle.version>12.3.1</checkstyle.version>
    <errorprone.version>2.42.0</errorprone.version>
    <palantir.format.version>2.103.0</palantir.format.version>

    <!-- plugins -->
    <checkstyle.plugin.version>3.6.0</checkstyle.plugin.version>
    <clean.plugin.version>3.5.0</clean.plugin.version>
    <compiler.plugin.version>3.15.0</compiler.plugin.version>
    <dependency.plugin.version>3.9.0</dependency.plugin.version>
    <deploy.plugin.version>3.1.4</deploy.plugin.version>
    <enforcer.plugin.version>3.6.2</enforcer.plugin.version>
    <install.plugin.version>3.1.4</install.plugin.version>
    <jar.plugin.version>3.5.0</jar.plugin.version>
    <protobuf.plugin.version>3.10.3</protobuf.plugin.version>
    <resources.plugin.version>3.4.0</resources.plugin.version>
    <site.plugin.version>3.21.0</site.plugin.version>
    <spotless.plugin.version>3.11.0</spotless.plugin.version>
    <surefire.plugin.version>3.5.5</surefire.plugin.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- our own modules -->
      <dependency>
        <groupId>org.tallystick</groupId>
        <artifactId>tallystick-ledger-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.tallystick</groupId>
        <artifactId>tallystick-ledger-core</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>org.tallystick</groupId>
        <artifactId>tallystick-storage</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.tallystick</groupId>
        <artifactId>tallystick-p2p</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.tallystick</groupId>
        <artifactId>tallystick-consensus</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.tallystick</groupId>
        <artifactId>tallystick-consensus</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>org.tallystick</groupId>
        <artifactId>tallystick-projection</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.tallystick</groupId>
        <artifactId>tallystick-projection</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>org.tallystick</groupId>
        <artifactId>tallystick-gateway</artifactId>
        <version>${project.version}</version>
      </dependency>

      <!-- libraries -->
      <dependency>
        <groupId>com.h2database</groupId>
        <artifactId>h2</artifactId>
        <version>${h2.version}</version>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.rocksdb</groupId>
        <artifactId>rocksdbjni</artifactId>
        <version>${rocksdb.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcprov-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcutil-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>org.ow2.asm</groupId>
        <artifactId>asm</artifactId>
        <version>${asm.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>

      <!-- programs only: benchmarks and examples -->
      <dependency>
        <groupId>org.postgresql</groupId>
        <artifactId>postgresql</artifactId>
        <version>${postgresql.version}</version>
      </dependency>
      <dependency>
        <!-- Native signatures; on a platform that the variant is not for, the library does without. -->
        <groupId>software.amazon.cryptools</groupId>
        <artifactId>AmazonCorrettoCryptoProvider</artifactId>
        <version>${accp.version}</version>
        <classifier>${accp.classifier}</classifier>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-generator-annprocess</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>tools.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-simple</artifactId>
        <version>${slf4j.version}</version>
      </dependency>

      <!-- tests -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-nop</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>${clean.plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>${resources.plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>${compiler.plugin.version}</version>
          <configuration>
            <parameters>true</parameters>
            <proc>none</proc>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.plugin.version}</version>
          <configuration>
            <forkCount>${test.processes}</forkCount>
            <argLine>-Xmx1g ${test.tuning} -Dfile.encoding=UTF-8 --enable-native-access=ALL-UNNAMED ${test.jvm.args}</argLine>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>${jar.plugin.version}</version>
          <configuration>
            <archive>
              <manifestEntries>
                <Automatic-Module-Name>${module.name}</Automatic-Module-Name>
              </manifestEntries>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>${dependency.plugin.version}</version>
          <executions>
            <execution>
              <!-- For modules with programs: puts what these need beside their jar, so that a plain java command runs them. -->
              <id>copy-libraries</id>
              <phase>package</phase>
              <goals>
                <goal>copy-dependencies</goal>
              </goals>
              <configuration>
                <includeScope>runtime</includeScope>
                <outputDirectory>${project.build.directory}/lib</outputDirectory>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>${install.plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>${deploy.plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>${site.plugin.version}</version>
        </plugin>
        <plugin>
          <!-- Compiles src/main/protobuf, if a module has any. -->
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>${protobuf.plugin.version}</version>
          <configuration>
            <protocVersion>${oldest.protobuf.version}</protocVersion>
            <failOnMissingSources>false</failOnMissingSources>
          </configuration>
          <executions>
            <execution>
              <id>generate-protobuf</id>
              <goals>
                <goal>generate</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>${enforcer.plugin.version}</version>
        <executions>
          <execution>
            <id>environment</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[17,)</version>
                  <message>Tallystick is built with JDK 17 or later.</message>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.8,)</version>
                  <message>Tallystick is built with Maven 3.8 or later.</message>
                </requireMavenVersion>
                <requirePluginVersions>
                  <message>Pin the version of every plugin, so that the same commit always builds the same way.</message>
                  <unCheckedPluginList>org.apache.maven.plugins:maven-site-plugin</unCheckedPluginList>
                </requirePluginVersions>
                <banDuplicatePomDependencyVersions />
                <dependencyConvergence>
                  <excludedScopes>
                    <scope>test</scope>
                    <scope>provided</scope>
                  </excludedScopes>
                </dependencyConvergence>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Tests with a browser and other programs; examples/browser-test.sh runs them. -->
      <id>acceptance</id>
      <modules>
        <module>examples/acceptance</module>
      </modules>
    </profile>
    <profile>
      <id>linux-on-arm</id>
      <activation>
        <os>
          <name>linux</name>
          <arch>aarch64</arch>
        </os>
      </activation>
      <properties>
        <accp.classifier>linux-aarch_64</accp.classifier>
      </properties>
    </profile>
    <profile>
      <id>mac-on-arm</id>
      <activation>
        <os>
          <family>mac</family>
          <arch>aarch64</arch>
        </os>
      </activation>
      <properties>
        <accp.classifier>osx-aarch_64</accp.classifier>
      </properties>
    </profile>
    <profile>
      <!-- Everything strict. On unless -Dquick is given, which is for trying something out, never for a commit. -->
      <id>gates</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <version>${spotless.plugin.version}</version>
            <configuration>
              <java>
                <includes>
                  <include>src/*/java/**/*.java</include>
                </includes>
                <palantirJavaFormat>
                  <version>${palantir.format.version}</version>
                </palantirJavaFormat>
                <removeUnusedImports />
                <trimTrailingWhitespace />
                <endWithNewline />
              </java>
              <lineEndings>UNIX</lineEndings>
            </configuration>
            <executions>
              <execution>
                <id>format</id>
                <phase>validate</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-checkstyle-plugin</artifactId>
            <version>${checkstyle.plugin.version}</version>
            <dependencies>
              <dependency>
                <groupId>com.puppycrawl.tools</groupId>
                <artifactId>checkstyle</artifactId>
                <version>${checkstyle.version}</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <id>main-sources</id>
                <phase>validate</phase>
                <goals>
                  <goal>check</goal>
                </goals>
                <configuration>
                  <configLocation>${maven.multiModuleProjectDirectory}/.ci/checkstyle-main.xml</configLocation>
                  <sourceDirectories>
                    <sourceDirectory>${project.build.sourceDirectory}</sourceDirectory>
                  </sourceDirectories>
                </configuration>
              </execution>
              <execution>
                <id>test-sources</id>
                <phase>validate</phase>
                <goals>
                  <goal>check</goal>
                </goals>
                <configuration>
                  <configLocation>${maven.multiModuleProjectDirectory}/.ci/checkstyle-test.xml</configLocation>
                  <sourceDirectories>
                    <sourceDirectory>${project.build.testSourceDirectory}</sourceDirectory>
                  </sourceDirectories>
                </configuration>
              </execution>
            </executions>
            <configuration>
              <consoleOutput>true</consoleOutput>
              <failOnViolation>true</failOnViolation>
              <violationSeverity>warning</violationSeverity>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <showWarnings>true</showWarnings>
              <compilerArgs>
                <arg>${werror}</arg>
                <arg>${lint}</arg>
                <arg>-Xdoclint:all,-missing</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-Xplugin:ErrorProne ${errorprone.flags}</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-Xplugin:ErrorProne ${errorprone.flags} ${errorprone.test.flags}</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Leaves out what is only for people who change this library to find out: see CONTRIBUTING.md. -->
      <id>quick</id>
      <activation>
        <property>
          <name>quick</name>
        </property>
      </activation>
      <properties>
        <excludedGroups>gate</excludedGroups>
      </properties>
    </profile>
    <profile>
      <!-- A warning that compilers before 21 do not know, and that plain constructors set off without cause. -->
      <id>lint-since-21</id>
      <activation>
        <jdk>[21,)</jdk>
      </activation>
      <properties>
        <lint>-Xlint:all,-processing,-serial,-try,-this-escape</lint>
      </properties>
    </profile>
  </profiles>
</project>
