-- The comments have the rows and failures of PostgreSQL 18.6.
CREATE TABLE a (id int PRIMARY KEY, n int CHECK (n > 0), s varchar(9), CHECK (s IN ('x', 'y')));
CREATE TABLE b (a int, k int, PRIMARY KEY (a, k), CONSTRAINT f FOREIGN KEY (a) REFERENCES a (id) ON DELETE CASCADE ON UPDATE CASCADE);
CREATE TABLE c (id serial PRIMARY KEY, a int REFERENCES a (id));
CREATE TABLE d (a int, FOREIGN KEY (a) REFERENCES nothing (id)); -- fails
CREATE TABLE d (a int b int); -- fails
CREATE TABLE d (id int, up int, FOREIGN KEY (up) REFERENCES d (id) ON DELETE SET NULL, UNIQUE (id));
INSERT INTO a VALUES (1, 1, 'x'), (2, NULL, 'x'), (3, 3, NULL);
INSERT INTO a VALUES (4, 4, 'x'), (5, 0, 'x'); -- fails
UPDATE a SET s = 'z'; -- fails
INSERT INTO b VALUES (1, 1), (1, 2), (2, 1), (3, 1);
INSERT INTO b VALUES (1, 2); -- fails
INSERT INTO b VALUES (4, 1); -- fails
UPDATE b SET a = 9 WHERE a = 2; -- fails
INSERT INTO c (a) VALUES (3), (NULL);
DELETE FROM a; -- fails
DELETE FROM a WHERE id = 1;
UPDATE a SET id = 7 WHERE id = 2;
SELECT * FROM b ORDER BY a; -- 3|1, 7|1
INSERT INTO d VALUES (1, NULL), (2, 1);
DELETE FROM d WHERE id = 1;
SELECT * FROM d; -- 2|NULL
DROP TABLE a; -- fails
TRUNCATE a; -- fails
CREATE UNIQUE INDEX u ON b (k); -- fails
CREATE UNIQUE INDEX u ON a (s DESC);
INSERT INTO a VALUES (8, 1, 'x'); -- fails
BEGIN;
INSERT INTO c (a) VALUES (7);
DELETE FROM b;
SELECT count(*) FROM b; -- 0
ROLLBACK;
SELECT count(*) FROM b; -- 2
START TRANSACTION;
INSERT INTO c (a) VALUES (7);
SAVEPOINT one;
DELETE FROM c;
SELECT * FROM nothing; -- fails
ROLLBACK TO SAVEPOINT one;
RELEASE SAVEPOINT one;
COMMIT;
SELECT * FROM c ORDER BY id; -- 1|3, 2|NULL, 4|7
BEGIN;
DELETE FROM b WHERE a = 7;
INSERT INTO b VALUES (9, 9); -- fails
SELECT 1; -- fails
COMMIT;
SELECT count(*) FROM b; -- 2
BEGIN;
INSERT INTO d VALUES (5, 2);
CREATE TABLE e (id int);
ROLLBACK;
SELECT count(*) FROM e; -- fails
SELECT count(*) FROM d; -- 1
ALTER TABLE d ADD COLUMN price decimal(5,2) NOT NULL DEFAULT 1.5, ADD note text;
ALTER TABLE d ADD note text; -- fails
ALTER TABLE d ADD CONSTRAINT cheap CHECK (price < 1); -- fails
ALTER TABLE d ADD CONSTRAINT cheap CHECK (price < 2);
UPDATE d SET price = 10; -- fails
ALTER TABLE d DROP CONSTRAINT cheap;
ALTER TABLE d RENAME COLUMN id TO nr;
ALTER TABLE d DROP COLUMN note, ALTER COLUMN price SET DEFAULT 3;
ALTER TABLE d RENAME TO tree;
ALTER TABLE tree ADDD x int; -- fails
INSERT INTO tree (nr, up) VALUES (6, 2);
INSERT INTO tree (nr, up) VALUES (7, 1); -- fails
SELECT * FROM tree ORDER BY nr; -- 2|NULL|1.50, 6|2|3.00
CREATE OR REPLACE VIEW v AS SELECT id FROM a;
CREATE TABLE big (n bigint, day date);
INSERT INTO big VALUES (9223372036854775807, '2024/01/31');
SELECT n FROM big; -- 9223372036854775807
CREATE TYPE mood AS ENUM ('ok', 'sad');
CREATE SCHEMA IF NOT EXISTS shop;
CREATE TABLE shop.Users (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, u uuid UNIQUE DEFAULT gen_random_uuid(), m mood DEFAULT 'ok'::mood, tags int[], key text CHECK (key ~ '.'));
INSERT INTO shop.users (tags, key) VALUES ('{1}', 'C:\'), (NULL, E'it\'s;');
SELECT id, m, tags, key FROM shop.users; -- 1|ok|{1}|C:\, 2|ok|NULL|it's;
CREATE TABLE late (u int REFERENCES shop.users DEFERRABLE INITIALLY DEFERRED, at timestamp(3) with time zone DEFAULT now() NOT NULL);
CREATE UNIQUE INDEX ON shop.users USING btree (lower(key)) WHERE id > 1;
CREATE FUNCTION f() RETURNS trigger AS $$ BEGIN DELETE FROM b; RETURN NEW; END; $$ LANGUAGE plpgsql;
CREATE TRIGGER t BEFORE UPDATE ON late FOR EACH ROW EXECUTE FUNCTION f();
COMMENT ON TABLE a IS 'a; b';
CREATE ROLE reader NOSUPERUSER LOGIN CONNECTION LIMIT 5 PASSWORD 'x' VALID UNTIL 'infinity';
ALTER ROLE reader SET search_path TO shop, public;
GRANT SELECT, UPDATE (n) ON a TO reader, PUBLIC;
ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT SELECT ON TABLES TO reader;
REVOKE ALL ON SCHEMA public FROM PUBLIC;
CREATE DATABASE other WITH OWNER = reader TEMPLATE = template0 ENCODING = 'UTF8' LC_COLLATE = 'C' CONNECTION LIMIT = -1;
DROP DATABASE other WITH (FORCE);
SELECT pg_catalog.setval('public.c_id_seq', 20, true); -- 20
INSERT INTO c (a) VALUES (3) RETURNING id; -- 21
INSERT INTO a VALUES (3), (30) ON CONFLICT (id) DO NOTHING RETURNING id; -- 30
ALTER TABLE ONLY public.a ALTER COLUMN n SET NOT NULL; -- fails
ALTER TABLE a ALTER n TYPE bigint, ADD CHECK ((n)::numeric < (100)::numeric);
ALTER TABLE a RENAME n TO m;
UPDATE a SET m = 100; -- fails
DROP INDEX u;
UPDATE a SET s = 'x';
VACUUM (ANALYZE) a;
