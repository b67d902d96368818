/**
 * A mutable view of a type, for building a value property by property. Spreading and freezing would cost as much as the
 * parsing itself; the finished value is protected by its readonly type instead.
 */
export type Draft<T> = { -readonly [Key in keyof T]: T[Key] };
