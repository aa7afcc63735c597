ALTER TABLE tokens ADD parent VARCHAR(100);
CREATE UNIQUE INDEX one_successor ON tokens (parent);
