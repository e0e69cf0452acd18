-- Whether the statement's network had exceeded its daily limit. Such a statement is processed and listed last.
alter table withdrawal_statement add column bulk boolean not null default false;
