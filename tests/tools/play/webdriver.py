# SPDX-License-Identifier: GPL-3.0-or-later
"""As much of the WebDriver protocol as a test of a page needs."""
import json
import os
import shutil
import subprocess
import time
import urllib.request

FLAGS = ['--headless=new', '--disable-gpu', '--disable-quic', '--no-first-run',
         '--disable-background-networking', '--disable-component-update', '--disable-sync']


def is_here():
    """Whether Chromium and its driver are installed."""
    return bool(shutil.which('chromium') and shutil.which('chromedriver'))


class Browser:
    """A headless Chromium with one page, for a with statement."""

    def __init__(self, width=1280, height=900):
        self.size = '--window-size=%d,%d' % (width, height)

    def __enter__(self):
        # The driver says which port it took.
        self.driver = subprocess.Popen(['chromedriver', '--port=0'], stdout=subprocess.PIPE,
                                       stderr=subprocess.DEVNULL, text=True)
        port = None
        while port is None:
            line = self.driver.stdout.readline()
            if not line:
                raise OSError('chromedriver does not start')
            if 'on port ' in line and 'successfully' in line:
                port = line.split('on port ')[1].split('.')[0].strip()
        self.address = 'http://127.0.0.1:%s/session' % port
        flags = [*FLAGS, self.size]
        if hasattr(os, 'geteuid') and os.geteuid() == 0:
            flags.append('--no-sandbox')  # without it Chromium does not start as root
        session = self.call('', {'capabilities': {'alwaysMatch': {
            'browserName': 'chrome', 'goog:loggingPrefs': {'performance': 'ALL', 'browser': 'ALL'},
            'goog:chromeOptions': {'binary': shutil.which('chromium'), 'args': flags}}}})
        self.address += '/' + session['sessionId']
        return self

    def __exit__(self, *_):
        try:
            urllib.request.urlopen(urllib.request.Request(self.address, method='DELETE')).close()
        finally:
            self.driver.terminate()
            self.driver.wait()
            self.driver.stdout.close()

    def call(self, path, body):
        request = urllib.request.Request(self.address + path, json.dumps(body).encode(),
                                         {'Content-Type': 'application/json'})
        with urllib.request.urlopen(request) as answer:
            return json.load(answer)['value']

    def open(self, path):
        self.call('/url', {'url': 'file://' + os.path.abspath(path)})

    def resize(self, width, height):
        """Sets the size of the viewport, which may be narrower than a window can be."""
        self.call('/goog/cdp/execute', {'cmd': 'Emulation.setDeviceMetricsOverride', 'params': {
            'width': width, 'height': height, 'deviceScaleFactor': 1, 'mobile': False}})

    def run(self, script, *arguments):
        """What the body of a function returns in the page."""
        return self.call('/execute/sync', {'script': script, 'args': list(arguments)})

    def wait(self, condition, seconds=120):
        """Until an expression is true in the page; what it then is."""
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            found = self.run('return ' + condition)
            if found:
                return found
        raise AssertionError('never true: ' + condition)

    def requests(self):
        """Addresses that the page asked for, but for itself and what it made itself."""
        asked = [json.loads(entry['message'])['message'] for entry in
                 self.call('/se/log', {'type': 'performance'})]
        urls = [message['params']['request']['url'] for message in asked
                if message['method'] == 'Network.requestWillBeSent']
        return [url for url in urls if not url.startswith(('file:', 'blob:', 'data:'))]

    def errors(self):
        return [entry['message'] for entry in self.call('/se/log', {'type': 'browser'})
                if entry['level'] == 'SEVERE']
