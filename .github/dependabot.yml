version: 2
updates:
  - package-ecosystem: maven
    directories: ["/", "/docs/examples/*"]
    schedule:
      interval: weekly
    open-pull-requests-limit: 5
    groups:
      build:
        patterns: ["org.apache.maven*", "org.codehaus.mojo*", "com.diffplug*", "com.google.errorprone*", "com.uber*"]
      test:
        dependency-type: development
    ignore:
      # The oldest APIs that are supported, on purpose.
      - dependency-name: "jakarta.*"
      - dependency-name: "org.eclipse.microprofile*"
  - package-ecosystem: npm
    directories: ["/idempotent-jaxrs-filter/client", "/docs/examples/shop/frontend"]
    schedule:
      interval: monthly
    groups:
      npm:
        patterns: ["*"]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
