<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.outrigger</groupId>
        <artifactId>outrigger</artifactId>
        <version>${revision}</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <artifactId>outrigger-bom</artifactId>
    <packaging>pom</packaging>

    <name>Outrigger BOM</name>
    <description>Gives all modules of Outrigger the same version</description>

    <properties>
        <skipPublishing>false</skipPublishing>
        <!-- It contains nothing that an SBOM could list. -->
        <cyclonedx.skip>true</cyclonedx.skip>
    </properties>

    <!-- Only our own modules: the versions of Netty, Jackson and all other libraries remain the host's choice. -->
    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>dev.outrigger</groupId>
                <artifactId>outrigger-core</artifactId>
                <version>${revision}</version>
            </dependency>
            <dependency>
                <groupId>dev.outrigger</groupId>
                <artifactId>outrigger-netty-libraries</artifactId>
                <version>${revision}</version>
            </dependency>
            <dependency>
                <groupId>dev.outrigger</groupId>
                <artifactId>outrigger-netty-http</artifactId>
                <version>${revision}</version>
            </dependency>
            <dependency>
                <groupId>dev.outrigger</groupId>
                <artifactId>outrigger-backup</artifactId>
                <version>${revision}</version>
            </dependency>
            <dependency>
                <groupId>dev.outrigger</groupId>
                <artifactId>outrigger-backup-tool</artifactId>
                <version>${revision}</version>
            </dependency>
            <dependency>
                <groupId>dev.outrigger</groupId>
                <artifactId>outrigger-backup-tool</artifactId>
                <version>${revision}</version>
                <classifier>executable</classifier>
            </dependency>
            <dependency>
                <groupId>dev.outrigger</groupId>
                <artifactId>outrigger-agent</artifactId>
                <version>${revision}</version>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <build>
        <plugins>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>flatten-maven-plugin</artifactId>
                <configuration>
                    <pomElements>
                        <!-- That of this file, without that of the parent. -->
                        <dependencyManagement>interpolate</dependencyManagement>
                        <dependencies>remove</dependencies>
                    </pomElements>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>
