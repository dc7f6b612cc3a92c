<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.tallystick</groupId>
    <artifactId>tallystick-parent</artifactId>
    <version>0.11.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>tallystick-bundle</artifactId>
  <packaging>pom</packaging>
  <name>Tallystick: bundle</name>
  <description>Collects the published artifacts in one file for Maven Central.</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-research-engines</artifactId>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-kafka</artifactId>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick</artifactId>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-processor</artifactId>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-spring-boot-starter</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <phase>verify</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:if="ant:if">
                <macrodef name="collect">
                  <attribute name="from" />
                  <attribute name="as" />
                  <attribute name="artifact" default="tallystick-@{as}" />
                  <sequential>
                    <copy todir="target/all/org/tallystick/@{artifact}/${project.version}">
                      <fileset dir="../../@{from}" includes="pom.xml target/*.jar target/bom.json" excludes="target/*-tests.jar" />
                      <firstmatchmapper>
                        <regexpmapper from="pom.xml" to="@{artifact}-${project.version}.pom" />
                        <regexpmapper from="bom.json" to="@{artifact}-${project.version}-cyclonedx.json" />
                        <regexpmapper from="((-sources|-javadoc)?\.jar)" to="@{artifact}-${project.version}\1" />
                      </firstmatchmapper>
                    </copy>
                  </sequential>
                </macrodef>
                <!-- Central requires a Javadoc jar even of a module without a Java API. -->
                <macrodef name="placeholder">
                  <attribute name="as" />
                  <sequential>
                    <exec executable="${java.home}/bin/jar" dir="target/all/org/tallystick/tallystick-@{as}/${project.version}" failonerror="true">
                      <arg line="--create --no-manifest --date ${project.build.outputTimestamp} --file tallystick-@{as}-${project.version}-javadoc.jar -C" />
                      <arg file="target/placeholder" />
                      <arg value="README.txt" />
                    </exec>
                  </sequential>
                </macrodef>
                <echo file="target/placeholder/README.txt">This module has no Java API.</echo>
                <delete dir="target/all" />
                <collect from="." as="parent" />
                <collect from="ledger-core" as="ledger-core" />
                <collect from="ledger-core/bom" as="bom" />
                <collect from="ledger-core/testkit" as="testkit" />
                <collect from="ledger-core/support" as="support" />
                <collect from="ledger-core/processor" as="processor" />
                <collect from="ledger-core/extensions/relay" as="relay" />
                <collect from="ledger-core/client" as="client" />
                <collect from="ledger-core/extensions/attachments" as="attachments" />
                <collect from="ledger-core/extensions/signers" as="signers" />
                <collect from="ledger-core/extensions/anchor" as="anchor" />
                <collect from="ledger-core/extensions/jackson" as="jackson" />
                <collect from="ledger-core/extensions/kafka" as="kafka" />
                <collect from="ledger-core/extensions/ballot" as="ballot" />
                <collect from="ledger-core/server/node" as="node" />
                <collect from="ledger-core/server/embedded" as="tallystick" artifact="tallystick" />
                <collect from="ledger-core/server/cli" as="cli" />
                <collect from="ledger-core/server/spring-boot-starter" as="spring-boot-starter" />
                <collect from="storage" as="storage" />
                <collect from="storage/projection" as="projection" />
                <collect from="p2p" as="p2p" />
                <collect from="ledger-core/server/gateway" as="gateway" />
                <collect from="consensus" as="consensus" />
                <collect from="consensus/research" as="research-engines" />
                <placeholder as="attachments" />
                <placeholder as="kafka" />
                <placeholder as="processor" />
                <placeholder as="cli" />
                <!-- A published pom names no test dependency, and no module that is not published. -->
                <property name="unpublished"
                          value="tallystick-(fixtures|simulations|lab|benchmarks|municipality|application|certificates|contracts|office-files)" />
                <replaceregexp encoding="UTF-8" flags="gs" replace=""
                               match="\s*&lt;dependency>(?=((?!&lt;/dependency>).)*?(>test&lt;|>test-jar&lt;|>${unpublished})).*?&lt;/dependency>">
                  <fileset dir="target/all" includes="**/*.pom" />
                </replaceregexp>
                <!-- The BOM has no parent from which to inherit the project's address. -->
                <replace dir="target/all" includes="**/tallystick-bom-*.pom" encoding="UTF-8" failOnNoReplacements="true">
                  <replacetoken><![CDATA[  <developers>]]></replacetoken>
                  <replacevalue><![CDATA[  <url>${project.url}</url>
  <scm>
    <url>${project.scm.url}</url>
    <connection>${project.scm.connection}</connection>
  </scm>
  <developers>]]></replacevalue>
                </replace>
                <!-- Not every reader of a pom resolves properties. -->
                <replaceregexp encoding="UTF-8" flags="g" match="\$\{project\.url}" replace="${project.url}">
                  <fileset dir="target/all" includes="**/tallystick-parent-*.pom" />
                </replaceregexp>
                <fileset id="artifacts" dir="target/all" includes="**/*.pom **/*.jar **/*.json" />
                <checksum algorithm="MD5" fileext=".md5"><fileset refid="artifacts" /></checksum>
                <checksum algorithm="SHA-1" fileext=".sha1"><fileset refid="artifacts" /></checksum>
                <apply executable="gpg" failonerror="true" if:set="signing.key">
                  <arg line="--batch --armor --local-user ${signing.key} --detach-sign" />
                  <fileset refid="artifacts" />
                </apply>
                <exec executable="${java.home}/bin/jar" failonerror="true">
                  <arg line="--create --no-manifest --date ${project.build.outputTimestamp} --file target/tallystick-bundle.zip -C target/all org" />
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
