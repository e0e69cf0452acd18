-- Whether the container `backup` has a bucket, and has seen a base backup in it.
alter table backup_status add column has_off_site_copy boolean not null default false;
