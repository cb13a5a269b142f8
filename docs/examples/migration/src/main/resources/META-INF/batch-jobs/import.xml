<job id="import" xmlns="https://jakarta.ee/xml/ns/jakartaee" version="2.0">
  <step id="lines">
    <chunk item-count="5">
      <reader ref="lineReader">
        <properties>
          <property name="file" value="#{jobParameters['file']}"/>
          <property name="badLine" value="#{jobParameters['badLine']}"/>
        </properties>
      </reader>
      <processor ref="lineProcessor">
        <properties>
          <property name="variant" value="#{jobParameters['variant']}"/>
        </properties>
      </processor>
      <writer ref="emptyWriter"/>
      <skippable-exception-classes>
        <include class="migration.BadLineException"/>
      </skippable-exception-classes>
    </chunk>
  </step>
</job>
