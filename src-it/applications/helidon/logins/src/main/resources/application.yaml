security:
  providers:
    - abac:
    - http-basic-auth:
        realm: shop
        users:
          - {login: ann, password: password-of-ann, roles: [customer, operator]}
          - {login: bob, password: password-of-bob, roles: [customer]}
  # By default, JwtApplication would reject guests on every method.
  jersey.analyzers.jwt.secure-by-default: false
server.features.security.paths:
  - path: /basic/*
    authenticator: http-basic-auth
    authentication-optional: true
