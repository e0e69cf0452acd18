-- Null marks a verification whose provider was not recorded. It is attributed to the one with which the service starts.
alter table user_account add column age_check_simulated boolean default false;
update user_account set age_check_simulated = null where adult and (identity_hash is not null or guest);
