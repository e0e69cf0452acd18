-- The files without receipt numbers that make up a register's day. Rows are kept as long as
-- stock_report, so that no old file counts again.
create table sales_file (
    day         date    not null,
    register    text    not null, -- empty if it has no name
    fingerprint text    not null, -- of the values that were read
    is_added    boolean not null, -- false for the day's first file, and for one that replaced all others
    constraint sales_file_pkey primary key (day, register, fingerprint)
);
