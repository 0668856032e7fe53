<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Only what the compiler, Error Prone and the formatter don't see. Layout is the formatter's. -->
<module name="Checker">
    <property name="charset" value="UTF-8"/>
    <property name="severity" value="error"/>
    <!-- The formatter does not wrap Javadoc, and hosts read that of the builders in their IDE. -->
    <module name="LineLength">
        <property name="max" value="120"/>
        <property name="fileExtensions" value="java"/>
    </module>
    <!-- So the limit holds only for the types of docs/reference/settings.md, and for Registrar, whose Javadoc a builder inherits. -->
    <module name="SuppressionSingleFilter">
        <property name="checks" value="LineLength"/>
        <property name="files" value="^(?!.*[/\\]outrigger[/\\](netty.(OpsSidecarBuilder|Listener|Tls)|ops.Registrar|health.CheckOptions|cluster.(ConnectivityProbe|PeerCredentials)|http.Route|secrets.KeystoreBuilder|task.Task(Options|Request)|backup.(BackupsBuilder|directory.DirectoryTablesBuilder|spi.(BackupPolicy|PeerAccess|S3Settings)))\.java$)"/>
    </module>
    <module name="FileTabCharacter"/>
    <module name="NewlineAtEndOfFile">
        <property name="lineSeparator" value="lf_cr_crlf"/>
    </module>
    <module name="RegexpSingleline">
        <property name="format" value="\s+$"/>
        <property name="message" value="trailing space"/>
        <property name="fileExtensions" value="java"/>
    </module>
    <!-- The nodes talk on standard output; a library never does. -->
    <module name="RegexpSingleline">
        <property name="id" value="noStandardStreams"/>
        <property name="format" value="System\.(out|err)\b|printStackTrace\(\)"/>
        <property name="message" value="a library writes to its logger, never to a standard stream"/>
        <property name="fileExtensions" value="java"/>
    </module>
    <module name="RegexpSingleline">
        <property name="format" value="\b(TODO|FIXME|XXX)\b"/>
        <property name="message" value="unfinished work belongs in an issue"/>
        <property name="fileExtensions" value="java"/>
    </module>
    <module name="SuppressionSingleFilter">
        <property name="id" value="noStandardStreams"/>
        <property name="files" value="[/\\](examples|netty-http[/\\]agent)[/\\]"/>
    </module>
    <!-- A program that a test starts in a process of its own prints its port or its result. -->
    <module name="SuppressionSingleFilter">
        <property name="id" value="noStandardStreams"/>
        <property name="files" value="[/\\](FewDescriptorsTest|UnreadOutputTest|AwsFilesOfUser|FaultyHost|LeakingProcess|LoggingHost)\.java"/>
    </module>
    <module name="SuppressionSingleFilter">
        <property name="checks" value="MissingJavadoc|JavadocMethod"/>
        <property name="files" value="[/\\]src[/\\]test[/\\]"/>
    </module>
    <module name="SuppressionSingleFilter">
        <property name="checks" value="MissingJavadocMethod"/>
        <!-- Packages that no host can import: there a name may be enough. -->
        <property name="files" value="[/\\](examples|internal)[/\\]"/>
    </module>
    <!-- MBeans have attributes of the type Date. -->
    <module name="SuppressionSingleFilter">
        <property name="checks" value="IllegalType"/>
        <property name="files" value="[/\\]RuleBeanReader\.java"/>
    </module>
    <!-- Files that are older than the check of their module, and do not pass it. Never add one. -->
    <module name="SuppressionSingleFilter">
        <property name="checks" value="HideUtilityClassConstructor"/>
        <property name="files" value="[/\\]spring-boot-[34][/\\].*[/\\]SpringBootService\.java"/>
    </module>
    <module name="TreeWalker">
        <module name="AvoidStarImport"/>
        <module name="UnusedImports"/>
        <module name="RedundantImport"/>
        <module name="OneTopLevelClass"/>
        <module name="OuterTypeFilename"/>
        <module name="MissingJavadocType">
            <property name="scope" value="protected"/>
        </module>
        <module name="MissingJavadocMethod">
            <property name="scope" value="protected"/>
            <!-- Not compact constructors: the record's own comment is theirs. -->
            <property name="tokens" value="METHOD_DEF, CTOR_DEF, ANNOTATION_FIELD_DEF"/>
        </module>
        <module name="JavadocMethod">
            <property name="accessModifiers" value="public, protected"/>
            <property name="allowMissingParamTags" value="true"/>
            <property name="allowMissingReturnTag" value="true"/>
        </module>
        <module name="EmptyStatement"/>
        <module name="EqualsHashCode"/>
        <module name="CovariantEquals"/>
        <module name="HideUtilityClassConstructor"/>
        <module name="MethodLength">
            <property name="max" value="60"/>
        </module>
        <module name="ParameterNumber">
            <property name="max" value="8"/>
            <property name="ignoreOverriddenMethods" value="true"/>
        </module>
        <module name="IllegalType">
            <property name="illegalClassNames" value="java.util.Vector, java.util.Hashtable, java.util.Stack, java.util.Date, java.util.Calendar"/>
        </module>
    </module>
</module>
