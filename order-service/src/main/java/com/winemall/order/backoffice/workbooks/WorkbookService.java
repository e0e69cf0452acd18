package com.winemall.order.backoffice.workbooks;

import com.winemall.order.shop.SkuClient;
import com.winemall.order.shop.UserClient;
import com.winemall.settings.CurrentSettings;
import com.winemall.spreadsheets.export.XlsxWriter;
import com.winemall.starter.web.Caller;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/// Serves workbooks, in the language of `Accept-Language`.
@Component
public class WorkbookService {

    private final UserClient users;
    private final SkuClient skus;
    private final CurrentSettings settings;

    WorkbookService(UserClient users, SkuClient skus, CurrentSettings settings) {
        this.users = users;
        this.skus = skus;
        this.settings = settings;
    }

    public ResponseEntity<StreamingResponseBody> download(
            String name, Caller caller, HttpServletRequest request, Contents contents) {
        var shop = settings.get();
        return XlsxWriter.download(
                name,
                shop.zone(),
                shop.branding().name(),
                file ->
                        contents.writeTo(
                                new StaffWorkbook(
                                        file,
                                        shop,
                                        WorkbookTexts.of(request),
                                        names(caller, request))));
    }

    /// Returns the lookups of one request, which use the caller's own token.
    public LookupCache names(Caller caller, HttpServletRequest request) {
        return new LookupCache(
                users,
                skus,
                request.getHeader(HttpHeaders.AUTHORIZATION),
                caller.maySeeBuyersAndPayments());
    }

    /// Writes the sheets of a workbook.
    public interface Contents {
        void writeTo(StaffWorkbook file) throws IOException;
    }
}
