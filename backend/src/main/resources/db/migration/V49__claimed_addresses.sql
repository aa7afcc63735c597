-- A learner can claim an entry of the class list by its email address.
alter table roster_claim alter column identifier set data type varchar(254);
