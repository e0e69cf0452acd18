/** The paths of `docs/reference/openapi.yaml`, and the types of what each of them takes and returns. */

import type { Claim, Entry, PageOf } from "./api";
import type { paths } from "./schemas";

export type Method = "GET" | "POST" | "PUT" | "PATCH" | "DELETE";

/** A path as the document writes it, such as `/api/orders/{id}`. */
type Template = keyof paths;

/** A template with its parameters filled in. At run time it is a plain string. */
export type ApiPath<T extends Template> = string & { readonly template: T };

/**
 * Fills in the placeholders of a template. The other parameters become the query, in the given
 * order, unless they are undefined.
 */
export function apiPath<T extends Template, const Actual extends ParametersOf<T>>(
  template: T,
  parameters: Actual & NoOthers<Actual, ParametersOf<T>>,
) {
  let path: string = template;
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(parameters as Record<string, string | undefined>)) {
    if (value === undefined) continue;
    if (path.includes(`{${name}}`)) path = path.replace(`{${name}}`, encodeURIComponent(value));
    else query.set(name, value);
  }
  return (String(query) ? `${path}?${query}` : path) as ApiPath<NoInfer<T>>;
}

/**
 * Makes a page load `path` anew whenever `version` changes. The version becomes the URL's fragment,
 * which browsers do not send.
 */
export const atVersion = <T extends Template>(path: ApiPath<T>, version: string | undefined) =>
  `${path}#${version}` as ApiPath<T>;

const withParameter = <P extends ListPath>(path: P, parameter: string) =>
  path.replace(/#|$/, `${path.includes("?") ? "&" : "?"}${parameter}$&`) as P;

/** Returns the path of one page of a list. */
export const atPage = <P extends ListPath>(path: P, page: number) =>
  withParameter(path, `page=${page}`);

/** Lets a long list stop counting, which would otherwise read the whole history (ADR 36). */
export const withoutExactTotal = <P extends ListPath>(path: P) =>
  withParameter(path, "exactTotal=false");

/**
 * A value from the page's address or from a form. It may stand for a query parameter of any type,
 * because only the API can check it. The compiler still checks the parameter's name.
 */
type Entered = string & { readonly isEntered: true };

/** Takes the named parameters from an address or a form, and leaves out the empty ones. */
export const entered = <Name extends string>(query: URLSearchParams, names: readonly Name[]) =>
  Object.fromEntries(
    names.map((name) => [name, query.get(name)]).filter(([, value]) => value),
  ) as Partial<Record<Name, Entered>>;

/**
 * The paths that have the method `M` and respond with a `T`. A template that needs no parameters
 * is such a path as it stands.
 */
export type PathFor<M extends Method, T = unknown> =
  ApiPath<TemplateFor<M, T>> | Complete<M, TemplateFor<M, T>>;

export type ListPath = PathFor<"GET", PageOf<unknown>>;

export type RowOf<P extends ListPath> =
  ResponseOf<"GET", P> extends PageOf<infer Row> ? Row : never;

/** The JSON of a successful response, or undefined if it has none. */
export type ResponseOf<M extends Method, P> =
  TemplateOf<P> extends keyof Outcomes<M>
    ? Outcomes<M>[TemplateOf<P>]
    : JsonOf<At<At<OperationOf<M, P>, "responses">, 200 | 201 | 202 | 204>>;

/** The document cannot say which fields come with which `outcome` of an entry or a claim. */
type Outcomes<M> = M extends "POST"
  ? { "/api/sales/{id}/entries": Entry; "/api/coupon-campaigns/{campaignId}/claims": Claim }
  : M extends "GET"
    ? {
        "/api/sales/{id}/entries/me": Entry;
        "/api/coupon-campaigns/{campaignId}/claims/me": Claim;
      }
    : unknown;

/** The body of a request. If the request needs none, it may be undefined or an empty object. */
export type BodyOf<M extends Method, P> = BodyIn<OperationOf<M, P>>;

/** The placeholders and the query parameters of all methods of a template. */
export type ParametersOf<T extends Template> = ([Declared<T, "path">] extends [never]
  ? unknown
  : Declared<T, "path">) &
  ([Declared<T, "query">] extends [never] ? unknown : Query<Declared<T, "query">>);

/**
 * Rejects the fields of `Actual` that `Expected` lacks. By itself, TypeScript does that only for an
 * object that is written in place.
 */
export type NoOthers<Actual, Expected> = [Actual] extends [string | Blob | undefined]
  ? unknown
  : Record<Exclude<KeyOf<Actual>, KeyOf<Expected>>, never>;

/** `T` as it may be sent: an optional field may be undefined, because JSON leaves it out. */
type Sent<T> = { [K in keyof T]: Sent<T[K]> | (undefined extends T[K] ? undefined : never) };

type KeyOf<T> = T extends unknown ? keyof T : never;

/** `T[K]` for each member of `T` that has such a field. */
type At<T, K> = T extends unknown ? NonNullable<T[K & keyof T]> : never;

type TemplateOf<P> = P extends ApiPath<infer T> ? T : P;

type OperationOf<M extends Method, P> = At<At<paths, TemplateOf<P>>, Lowercase<M>>;

type TemplateFor<M extends Method, Result> = {
  [T in Template]: Lowercase<M> extends keyof paths[T]
    ? ResponseOf<M, T> extends Result
      ? T
      : never
    : never;
}[Template];

type Complete<M extends Method, T extends Template> = T extends unknown
  ? OperationOf<M, T> extends { parameters: { path: object } | { query: object } }
    ? never
    : T
  : never;

type Declared<T extends Template, Place> = At<
  At<At<paths[T], Lowercase<Method>>, "parameters">,
  Place
>;

type Query<T> = {
  [K in keyof T]: Exclude<T[K], null> | Entered | (undefined extends T[K] ? undefined : never);
};

type JsonOf<Response> = Response extends { content: { "application/json": infer T } }
  ? T
  : undefined;

type BodyIn<Operation> = Operation extends { requestBody: { content: infer Content } }
  ? OneOf<Content>
  : "requestBody" extends keyof Operation
    ? OneOf<At<At<Operation, "requestBody">, "content">> | undefined
    : Record<string, never> | undefined;

type OneOf<Content> = Content extends unknown
  ? {
      [Type in keyof Content]: Type extends "application/json"
        ? Sent<Content[Type]>
        : string | Blob;
    }[keyof Content]
  : never;
