<?xml version="1.0" encoding="UTF-8"?>
<!-- Without a parent: an application that imports this must not get the versions of our tests and tools as well. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>org.tallystick</groupId>
  <artifactId>tallystick-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>Tallystick: BOM</name>
  <description>The versions of Tallystick's modules, and of the libraries that it needs in just these.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
      <distribution>repo</distribution>
    </license>
  </licenses>
  <url>https://tallystick.example</url>
  <scm>
    <url>https://tallystick.example/source</url>
    <connection>scm:git:https://tallystick.example/source.git</connection>
  </scm>
  <developers>
    <developer>
      <name>The Tallystick authors</name>
    </developer>
  </developers>

  <properties>
    <!-- The same as in the project's root pom.xml, which a test compares. -->
    <bouncycastle.version>1.86</bouncycastle.version>
    <newest.protobuf.version>4.36.2</newest.protobuf.version>
    <rocksdb.version>11.8.1</rocksdb.version>
    <spotless.plugin.version>3.11.0</spotless.plugin.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.tallystick</groupId>
        <artifactId>tallystick-ledger-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.tallystick</groupId>
        <artifactId>tallystick-contracts</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.tallystick</groupId>
        <artifactId>tallystick-testkit</artifactId>
        <version>${project.version}</version>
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
        <artifactId>tallystick-projection</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.tallystick</groupId>
        <artifactId>tallystick-gateway</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.tallystick</groupId>
        <artifactId>tallystick-node</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.tallystick</groupId>
        <artifactId>tallystick-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcprov-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcutil-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${newest.protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>org.rocksdb</groupId>
        <artifactId>rocksdbjni</artifactId>
        <version>${rocksdb.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>
  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <!-- Nothing to format here; so that the command for the whole project finds it. -->
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>${spotless.plugin.version}</version>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
