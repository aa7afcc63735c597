<configuration>
  <!-- @spring-logs@ -->
  <root level="OFF"/>
</configuration>
