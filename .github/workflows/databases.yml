# Runs CheckDatabase and the database tests on the servers that the build cannot install, in their free containers.
# Starting it accepts the licences of those containers. The passwords are those of throwaway servers on the runner's loopback interface.
name: databases

on:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  database:
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: Oracle
            container: >-
              -p 127.0.0.1:1521:1521 -e ORACLE_PASSWORD=Scratch_4711 -e APP_USER=scratch -e APP_USER_PASSWORD=Scratch_4711
              gvenzl/oracle-free:23-slim
            ready: DATABASE IS READY TO USE
            # The tests' pools need more sessions than the default allows.
            prepare: >-
              echo 'ALTER SYSTEM SET processes = 600 SCOPE = SPFILE;' | sqlplus -s / as sysdba &&
              printf 'SHUTDOWN IMMEDIATE\nSTARTUP\nALTER PLUGGABLE DATABASE ALL OPEN;\nALTER SYSTEM REGISTER;\n' | sqlplus -s / as sysdba
            driver: com.oracle.database.jdbc:ojdbc11:23.9.0.25.07
            user: scratch
            # Docker's proxy drops the out-of-band data by which the driver cancels a statement.
            scratch-url: jdbc:oracle:thin:@//127.0.0.1:1521/FREEPDB1?oracle.net.disableOob=true
            admin-url: jdbc:oracle:thin:system/Scratch_4711@//127.0.0.1:1521/FREEPDB1?oracle.net.disableOob=true
          - name: SQL Server
            container: >-
              -p 127.0.0.1:1433:1433 -e ACCEPT_EULA=Y -e MSSQL_SA_PASSWORD=Scratch_4711
              mcr.microsoft.com/mssql/server:2019-latest
            ready: Recovery is complete
            # The database's collation differs from the server's. CheckDatabase runs as a user who may only create tables in
            # one schema. Among the tests, SqlServerStartupTest creates a user who may only read and write the tables in dbo.
            prepare: >-
              sql() { /opt/mssql-tools18/bin/sqlcmd -C -b -l 60 -U sa -P Scratch_4711 -d "$1" -Q "$2"; } &&
              sql master 'CREATE DATABASE scratch COLLATE Latin1_General_100_CS_AS' &&
              sql master 'ALTER DATABASE scratch SET READ_COMMITTED_SNAPSHOT ON' &&
              sql master "CREATE LOGIN checker WITH PASSWORD = 'Scratch_4711'" &&
              sql scratch 'CREATE USER checker WITH DEFAULT_SCHEMA = scratch; GRANT CREATE TABLE TO checker' &&
              sql scratch 'CREATE SCHEMA scratch AUTHORIZATION checker'
            # In this version, getIndexInfo needs more privileges than the library may ask for, and fails on mixed collations.
            driver: com.microsoft.sqlserver:mssql-jdbc:13.2.1.jre11
            user: checker
            scratch-url: jdbc:sqlserver://127.0.0.1:1433;encrypt=false;databaseName=scratch
            admin-url: jdbc:sqlserver://127.0.0.1:1433;encrypt=false;user=sa;password=Scratch_4711
          - name: Db2
            container: >-
              --privileged -p 127.0.0.1:50000:50000 -e LICENSE=accept -e DB2INST1_PASSWORD=Scratch_4711 -e DBNAME=scratch
              -e ARCHIVE_LOGS=false -e AUTOCONFIG=false icr.io/db2_community/db2:11.5.9.0
            ready: Setup has completed
            prepare: su - db2inst1 -c 'db2 activate database scratch' || true
            driver: com.ibm.db2:jcc:11.5.9.0
            user: db2inst1
            scratch-url: jdbc:db2://127.0.0.1:50000/scratch
            admin-url: jdbc:db2://127.0.0.1:50000/scratch:user=db2inst1;password=Scratch_4711;
    env:
      CONTAINER: ${{ matrix.container }}
      READY: ${{ matrix.ready }}
      PREPARE: ${{ matrix.prepare }}
      DRIVER: ${{ matrix.driver }}
      SCRATCH_URL: ${{ matrix.scratch-url }}
      ADMIN_URL: ${{ matrix.admin-url }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: Start the server
        run: xargs docker run --detach --name database <<<"$CONTAINER"
      - name: Build the library and its test kit
        run: |
          mvn -B -DskipTests -pl idempotent-cdi -am package
          for artifact in "$DRIVER" jakarta.transaction:jakarta.transaction-api:2.0.1; do
            mvn -B -N dependency:copy "-Dartifact=$artifact" "-DoutputDirectory=$RUNNER_TEMP/lib"
          done
          cp idempotent-cdi/target/idempotent-cdi-*.jar "$RUNNER_TEMP/lib"
      - name: Wait for the server
        id: server
        timeout-minutes: 20
        run: |
          until grep -q "$READY" <(docker logs database 2>&1); do sleep 5; done
          docker exec database bash -c "$PREPARE"
      - name: Check the database
        env:
          JDBC_USER: ${{ matrix.user }}
          JDBC_PASSWORD: Scratch_4711
        run: java -cp "$RUNNER_TEMP/lib/*" io.idempotent.testkit.CheckDatabase "$SCRATCH_URL"
      - name: Run the database tests
        if: ${{ !cancelled() && steps.server.outcome == 'success' }}
        run: |
          driver=$(echo "$RUNNER_TEMP/lib/$(cut -d: -f2 <<<"$DRIVER")"-*.jar)
          mvn -B -pl idempotent-cdi -am test "-Djdbc.url=$ADMIN_URL" "-Dmaven.test.additionalClasspath=$driver"
      - name: Show the server's log
        if: failure()
        run: docker logs --tail 200 database
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: test-reports-${{ strategy.job-index }}
          path: |
            **/target/*-reports/
            **/target/tests-*.log
          retention-days: 7
