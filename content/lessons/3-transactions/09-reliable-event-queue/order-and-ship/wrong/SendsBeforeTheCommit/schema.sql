CREATE UNIQUE INDEX one_parcel_each ON parcels (order_id);
