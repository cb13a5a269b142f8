name: Something goes wrong
description: A call that runs twice, is refused, or gets a wrong answer
body:
  - type: markdown
    attributes:
      value: Please remove keys, tokens and payloads from everything that you paste. Vulnerabilities go to the security policy instead.
  - type: input
    id: version
    attributes:
      label: Version of the library
    validations:
      required: true
  - type: input
    id: server
    attributes:
      label: Server or runtime, with its version
      placeholder: WildFly 39.0.1.Final, JDK 25
    validations:
      required: true
  - type: input
    id: stores
    attributes:
      label: Database and Redis, with their versions
      placeholder: PostgreSQL 17.9, Redis 7.2 with one replica
    validations:
      required: true
  - type: textarea
    id: method
    attributes:
      label: The guarded method, with its annotations
      render: java
    validations:
      required: true
  - type: textarea
    id: happened
    attributes:
      label: What happened, and what you expected
      description: With the IDEMPOTENT-nnn of the message or the type of the problem document, if there is one.
    validations:
      required: true
  - type: textarea
    id: log
    attributes:
      label: Log lines of the logger io.idempotent
      render: text
