RUNSCRIPT FROM 'classpath:/io/idempotent/internal/sql/h2/schema.sql';
RUNSCRIPT FROM 'classpath:/io/idempotent/internal/sql/h2/migration-2.sql';
