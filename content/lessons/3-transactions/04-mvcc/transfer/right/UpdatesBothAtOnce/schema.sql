CREATE UNIQUE INDEX once_each ON transfers (transfer_id);
