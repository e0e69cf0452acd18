package com.winemall.product.pos;

import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table `sales_file`.
@Repository
class SalesFileRepository {

    private final JdbcClient jdbc;

    SalesFileRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Locks the day, so that two files cannot both be its first.
    ///
    /// @return whether each file was added to another, by its fingerprint
    Map<String, Boolean> lock(SalesDay day) {
        jdbc.sql("select pg_advisory_xact_lock(hashtext(?))")
                .param(day.prefix())
                .query()
                .listOfRows();
        return jdbc.sql(
                        "select fingerprint, is_added from sales_file where day = ? and register = ?")
                .params(day.day(), day.register())
                .query(RecordMapper.toMap(String.class, Boolean.class));
    }

    void add(SalesDay day, String fingerprint, boolean isAdded) {
        jdbc.sql(
                        "insert into sales_file (day, register, fingerprint, is_added) values (?, ?, ?, ?)")
                .params(day.day(), day.register(), fingerprint, isAdded)
                .update();
    }

    void deleteOf(SalesDay day) {
        jdbc.sql("delete from sales_file where day = ? and register = ?")
                .params(day.day(), day.register())
                .update();
    }
}
