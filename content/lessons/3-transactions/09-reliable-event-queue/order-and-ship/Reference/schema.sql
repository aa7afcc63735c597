-- Your own tables and indexes, if you need any.
CREATE UNIQUE INDEX one_parcel_each ON parcels (order_id);
CREATE TABLE outbox (order_id BIGINT PRIMARY KEY);
