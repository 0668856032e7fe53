<configuration>
    <!-- The client logs each failed connection, and a test fails by its exception. -->
    <root level="OFF"/>
</configuration>
