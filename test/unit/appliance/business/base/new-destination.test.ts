import { hideKeys, hideKeySegment, showUrl } from '#appliance/business/base/new-destination.js';
import { cases } from '#test/support/cases.js';

const kept = (name: string, request: string) => [name, request, request] as const;

cases<string>('what the approver sees of a request', hideKeys, [
  ['no value with the name of a key', 'pwd=Ab@1!&to={number}&apiKey=k', 'pwd=…&to={number}&apiKey=…'],
  ['no value with the shape of a key', '?p=a1b2c3&ak=abcdefghij+klmnopqr=', '?p=…&ak=…'],
  ['no key in JSON', '{"pwd": 123456,"a":{"sign":"x y"},"u":"a1b2c3"}', '{"pwd": …"a":{"sign":"…"},"u":"…"}'],
  kept('ordinary values', '?coding=2&charset=UTF-8&format=document'),
  kept('a further recipient', '?to={number}&cc=13911112222&bcc=008613911112222000000'),
  kept('a list of recipients', '{"to":["{number}","13911112222"],"auth":["13911112222"]}'),
  kept('all of a value with a placeholder', '?to={number},a13911112222&key=a1b2c3{text}'),
  kept('where receipts go', '?dlr-url=http%3A%2F%2Fmine1.example%2F&u=http://mine1.example/{token}'),
]);

cases<string>('what the approver sees of a URL', (url) => showUrl(url, hideKeySegment), [
  ['no key in the path', 'https://sms1.example/v1/a1b2c3/send', 'https://sms1.example/v1/…/send'],
  ['the host that is asked', 'https://sms.example@mine.example/', 'https://mine.example/'],
  kept('placeholders in the path and the fragment', 'https://a.example/{number},13911112222#/{token}'),
  ['nothing of an unreadable one', 'https://[/?key=k', ''],
]);
