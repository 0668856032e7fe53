<?xml version="1.0" encoding="UTF-8"?>
<!-- Some libraries have no licence in their jars. Each gets the standard text of the licence that its POM names, with the copyright that its
     own repository states. JarIT fails for a library that has neither. -->
<project name="licenses" default="licenses">

    <macrodef name="license">
        <!-- The artifact, or the beginning that several have in common. -->
        <attribute name="of"/>
        <attribute name="text"/>
        <attribute name="years" default=""/>
        <attribute name="holder" default=""/>
        <attribute name="organization" default=""/>
        <sequential>
            <copy tofile="${licenses.directory}/@{of}-LICENSE.txt" encoding="UTF-8" overwrite="true" quiet="true">
                <javaresource name="META-INF/licenses/@{text}" classpathref="maven.plugin.classpath"/>
                <filterchain>
                    <replacestring from="$${copyright.years}" to="@{years}"/>
                    <replacestring from="$${copyright.holder}" to="@{holder}"/>
                    <replacestring from="the $${organizationName}" to="@{organization}"/>
                </filterchain>
            </copy>
        </sequential>
    </macrodef>

    <target name="licenses">
        <license of="jagged" text="apache_v2/license.txt"/>
        <license of="jspecify" text="apache_v2/license.txt"/>
        <license of="picocli" text="apache_v2/license.txt"/>
        <license of="jline" text="bsd_3/license.txt.ftl" years="2002-2023" holder="the original author or authors" organization="JLine"/>
        <license of="progressbar" text="mit/license.txt.ftl" years="2015-2020" holder="Tongfei Chen"/>
        <license of="zstd-jni" text="bsd_2/license.txt.ftl" years="2015-present" holder="Luben Karavelov"/>
        <!-- The native library within zstd-jni. -->
        <license of="zstandard" text="bsd_3/license.txt.ftl" years="2016-present" holder="Meta Platforms, Inc. and affiliates"
                 organization="Facebook or Meta"/>
    </target>
</project>
