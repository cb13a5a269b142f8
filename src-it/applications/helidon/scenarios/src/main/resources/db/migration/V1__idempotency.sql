RUNSCRIPT FROM 'classpath:/io/idempotent/sql/h2/schema.sql';
