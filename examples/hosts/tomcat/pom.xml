<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.outrigger.hosts</groupId>
        <artifactId>outrigger-hosts</artifactId>
        <version>${revision}</version>
    </parent>

    <artifactId>outrigger-host-tomcat</artifactId>

    <name>Outrigger Hosts: Tomcat</name>
    <description>A web application that brings the sidecar and Netty into Tomcat</description>

    <properties>
        <!-- Tomcat's start script opens these packages, so that Tomcat can look for leaks. -->
        <argLine>
            --enable-native-access=ALL-UNNAMED -Dio.netty.jfr.enabled=false
            --add-opens=java.base/java.lang=ALL-UNNAMED --add-opens=java.base/java.io=ALL-UNNAMED
            --add-opens=java.rmi/sun.rmi.transport=ALL-UNNAMED -XX:SoftRefLRUPolicyMSPerMB=0
        </argLine>
    </properties>

    <dependencies>
        <dependency>
            <groupId>org.apache.tomcat.embed</groupId>
            <artifactId>tomcat-embed-core</artifactId>
            <version>${tomcat.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-netty-http</artifactId>
            <version>${revision}</version>
        </dependency>
    </dependencies>
</project>
