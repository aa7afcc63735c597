CREATE TABLE audit (transfer_id BIGINT NOT NULL);
