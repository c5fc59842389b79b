import { h, reactive } from '../lib/vue.js';
import { logIn, loginReason } from '../common/api.js';
import { form, input, select } from '../common/form.js';
import { toBase64 } from '../common/format.js';
import { useTask } from '../common/state.js';
import { notice, problem } from '../common/ui.js';

export function loginScreen() {
  const values = reactive({ method: 'Password', user: '', password: '', token: '' });
  const task = useTask();
  const header = () => (values.method === 'Password' ? `Basic ${toBase64(`${values.user}:${values.password}`)}` : `Bearer ${values.token.trim()}`);
  return () => h('main', { class: 'login' }, [
    form(() => task.run(() => logIn(header())), [
      h('h1', { class: 'brand' }, [h('img', { src: 'console/logo.svg', alt: '' }), 'Log in to Lograft']),
      loginReason.value && notice(loginReason.value, 'warn'),
      select('Log in with', values, 'method', ['Password', 'OAuth token']),
      values.method === 'Password'
        ? [
            input('User', values, 'user', { required: true, autofocus: true, autocomplete: 'username' }),
            input('Password', values, 'password', { required: true, type: 'password', autocomplete: 'current-password' }),
          ]
        : input('Token', values, 'token', { required: true, type: 'password', pattern: '\\s*[!-~]+\\s*' }),
      problem(task.error),
      h('button', { class: 'primary', disabled: task.busy }, 'Log in'),
      h('p', { class: 'muted' }, ['An administrator adds users with ', h('code', 'lograft user create'), '.']),
    ], { class: 'card' }),
  ]);
}
