<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.tallystick</groupId>
    <artifactId>tallystick-parent</artifactId>
    <version>0.11.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>tallystick-application</artifactId>
  <name>Tallystick: application</name>
  <description>The application kit: shared components for applications with a web UI.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-node</artifactId>
    </dependency>
    <dependency>
      <groupId>com.nimbusds</groupId>
      <artifactId>oauth2-oidc-sdk</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.angus</groupId>
      <artifactId>angus-mail</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.zxing</groupId>
      <artifactId>core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-fixtures</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <!-- Dependencies that are not listed here are banned. -->
            <id>allowed-dependencies</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <message>This module may use only the libraries listed in its pom.xml; bring another one in deliberately.</message>
                  <excludes>
                    <exclude>*:*:*:*:compile</exclude>
                    <exclude>*:*:*:*:runtime</exclude>
                    <exclude>*:*:*:*:provided</exclude>
                  </excludes>
                  <includes>
                    <include>org.tallystick:tallystick-attachments</include>
                    <include>org.tallystick:tallystick-consensus</include>
                    <include>org.tallystick:tallystick-gateway</include>
                    <include>org.tallystick:tallystick-ledger-core</include>
                    <include>org.tallystick:tallystick-node</include>
                    <include>org.tallystick:tallystick-p2p</include>
                    <include>org.tallystick:tallystick-projection</include>
                    <include>org.tallystick:tallystick-signers</include>
                    <include>org.tallystick:tallystick-storage</include>
                    <include>org.tallystick:tallystick-support</include>
                    <include>io.netty</include>
                    <include>org.rocksdb:rocksdbjni</include>
                    <include>com.h2database:h2</include>
                    <include>org.bouncycastle:bcprov-jdk18on</include>
                    <include>org.bouncycastle:bcutil-jdk18on</include>
                    <include>org.bouncycastle:bcpkix-jdk18on</include>
                    <include>com.google.protobuf:protobuf-java</include>
                    <include>org.ow2.asm:asm</include>
                    <include>org.jspecify:jspecify</include>
                    <include>org.slf4j:slf4j-api</include>
                    <!-- Sign-in -->
                    <include>com.nimbusds:oauth2-oidc-sdk</include>
                    <include>com.nimbusds:nimbus-jose-jwt</include>
                    <include>com.nimbusds:content-type</include>
                    <include>com.nimbusds:lang-tag</include>
                    <include>net.minidev:json-smart</include>
                    <include>net.minidev:accessors-smart</include>
                    <include>com.github.stephenc.jcip:jcip-annotations</include>
                    <!-- E-mail -->
                    <include>org.eclipse.angus:angus-mail</include>
                    <include>org.eclipse.angus:angus-activation</include>
                    <include>jakarta.mail:jakarta.mail-api</include>
                    <include>jakarta.activation:jakarta.activation-api</include>
                    <!-- QR codes -->
                    <include>com.google.zxing:core</include>
                  </includes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
