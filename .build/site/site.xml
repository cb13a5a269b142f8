<?xml version="1.0" encoding="UTF-8"?>
<site xmlns="http://maven.apache.org/SITE/2.0.0"
      xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
      xsi:schemaLocation="http://maven.apache.org/SITE/2.0.0 https://maven.apache.org/xsd/site-2.0.0.xsd"
      name="Idempotent for Jakarta EE"
      combine.self="override">
  <bannerLeft name="Idempotent for Jakarta EE" href="README.html"/>
  <skin>
    <groupId>org.apache.maven.skins</groupId>
    <artifactId>maven-fluido-skin</artifactId>
    <version>2.1.0</version>
  </skin>
  <custom>
    <fluidoSkin>
      <sourceLineNumbersEnabled>false</sourceLineNumbersEnabled>
      <skipGenerationDate>true</skipGenerationDate>
    </fluidoSkin>
  </custom>
  <publishDate position="none"/>
  <version position="right"/>
  <body>
    <head><![CDATA[
      <style>
        #banner h1 { font-size: 1.2em; margin: 0 }
        /* Diagrams are text: their lines must not wrap, break apart or be coloured as code. */
        pre, pre code { white-space: pre; word-wrap: normal; overflow-x: auto }
        pre:has(.language-text, .nocode) { line-height: 1.2 }
        pre .language-text span { color: inherit }
      </style>
      <script>
        // Links name headings as source repositories do: "how-to" is the heading "How to".
        function showHeading() {
          const name = (heading) => heading.textContent.trim().toLowerCase().replace(/[^\p{L}\p{N}_ -]/gu, "").replace(/ /g, "-");
          const heading = [...document.querySelectorAll("h1, h2, h3, h4")].find((one) => "#" + name(one) === location.hash);
          if (heading) heading.scrollIntoView();
        }
        addEventListener("load", showHeading);
        addEventListener("hashchange", showHeading);
      </script>]]></head>
    <menu name="Start">
      <item name="Overview" href="README.html"/>
      <item name="All pages" href="docs/README.html"/>
    </menu>
    <menu name="Guide">
      <item name="First method" href="docs/guide/first-method.html"/>
      <item name="How it works" href="docs/guide/how-it-works.html"/>
      <item name="Keys" href="docs/guide/keys.html"/>
      <item name="Failures" href="docs/guide/failures.html"/>
      <item name="Tokens" href="docs/guide/tokens.html"/>
      <item name="Adding Redis" href="docs/guide/redis.html"/>
      <item name="Remote calls" href="docs/guide/remote-calls.html"/>
      <item name="Testing" href="docs/guide/testing.html"/>
      <item name="Before production" href="docs/guide/production.html"/>
    </menu>
    <menu name="Recipes">
      <item name="Examples" href="docs/examples/README.html"/>
      <item name="Webhooks and payment callbacks" href="docs/how-to/webhook.html"/>
      <item name="Double submit of a form" href="docs/how-to/form.html"/>
      <item name="REST API" href="docs/how-to/api.html"/>
      <item name="Scheduled jobs" href="docs/how-to/scheduled-jobs.html"/>
      <item name="JMS and Kafka" href="docs/how-to/message-consumer.html"/>
      <item name="Publish after the commit" href="docs/how-to/outbox.html"/>
      <item name="Migrating an endpoint" href="docs/how-to/existing-endpoint.html"/>
      <item name="Several datasources" href="docs/how-to/several-datasources.html"/>
      <item name="Quarkus" href="docs/quarkus.html"/>
      <item name="Helidon" href="docs/helidon.html"/>
    </menu>
    <menu name="Reference">
      <item name="@Idempotent" href="docs/annotation.html"/>
      <item name="Programmatic API" href="docs/programmatic.html"/>
      <item name="HTTP" href="docs/http.html"/>
      <item name="Transactions and exceptions" href="docs/transactions.html"/>
      <item name="Configuration" href="docs/settings.html"/>
      <item name="Redis" href="docs/redis.html"/>
      <item name="Replays behind filters" href="docs/replays.html"/>
      <item name="Test kit" href="docs/test-kit.html"/>
      <item name="Waiting and locks" href="docs/locks.html"/>
      <item name="Timing of jobs" href="docs/jobs.html"/>
      <item name="Database notes" href="docs/database-notes.html"/>
      <item name="Known limits" href="docs/limits.html"/>
      <item name="Error messages" href="docs/messages.html"/>
      <item name="FAQ" href="docs/faq.html"/>
      <item name="Javadoc" href="javadoc/cdi/index.html"/>
      <item name="Javadoc for HTTP" href="javadoc/http/index.html"/>
      <item name="Javadoc for JUnit" href="javadoc/junit/index.html"/>
    </menu>
    <menu name="Operations">
      <item name="Databases and tables" href="docs/tables.html"/>
      <item name="Application servers" href="docs/servers.html"/>
      <item name="Security" href="docs/security.html"/>
      <item name="Multi-tenancy" href="docs/multi-tenancy.html"/>
      <item name="Monitoring and operations" href="docs/operations.html"/>
      <item name="Performance" href="docs/performance.html"/>
      <item name="Scaling" href="docs/scaling.html"/>
      <item name="Runbooks and troubleshooting" href="docs/runbooks.html"/>
    </menu>
    <menu name="Upgrading">
      <item name="Compatibility and older defaults" href="docs/compatibility.html"/>
      <item name="Changelog" href="CHANGELOG.html"/>
    </menu>
    <menu name="Internals">
      <item name="Architecture" href="ARCHITECTURE.html"/>
      <item name="Contributing" href="CONTRIBUTING.html"/>
      <item name="Protocol" href="docs/internals/protocol.html"/>
      <item name="Evidence" href="docs/internals/evidence.html"/>
      <item name="Design decisions" href="docs/internals/decisions/README.html"/>
    </menu>
  </body>
</site>
