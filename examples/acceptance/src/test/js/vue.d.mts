// The types of the few functions of Vue that these scripts use. NginxIT puts Vue itself beside them.
export function reactive<T extends object>(target: T): T;
export function readonly<T extends object>(target: T): T;
export function ref<T>(value: T): { value: T };
export function h(tag: string, ...propertiesAndChildren: unknown[]): unknown;
export function createApp(render: () => unknown): { mount(selector: string): void };
